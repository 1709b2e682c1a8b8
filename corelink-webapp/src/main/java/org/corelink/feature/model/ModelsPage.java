package org.corelink.feature.model;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.stream.Collectors;
import org.corelink.console.Console;
import org.corelink.console.ConsoleFacts;
import org.corelink.exec.Pods;
import org.corelink.gossip.Mode;
import org.corelink.web.NodePage;

/** The served models of all nodes, a line for each. */
@Named
@RequestScoped
public class ModelsPage {
    private final List<ModelLine> models;
    private final boolean shared;

    @Inject
    public ModelsPage(Console console) {
        models = console.get(Models.class).lines();
        shared = console.get(ConsoleFacts.class).mode() != Mode.OPEN;
    }

    public List<ModelLine> getLines() {
        return models;
    }

    /** The names of the models that a user serves, each once; empty for none. */
    public String namesOf(String account) {
        return models.stream()
                .filter(line -> line.user() != null && Pods.account(line.user()).equals(account))
                .map(line -> line.model().name())
                .filter(name -> !name.isEmpty())
                .distinct()
                .collect(Collectors.joining(", "));
    }

    /** Whether a model has a cost. */
    public boolean isPriced() {
        return models.stream().anyMatch(line -> !line.cost().isEmpty());
    }

    /** Whether nodes publish their models. */
    public boolean isShared() {
        return shared;
    }

    /** The address of the page of the node. */
    public String address(ModelLine line) {
        return NodePage.address(line.node().id());
    }
}
