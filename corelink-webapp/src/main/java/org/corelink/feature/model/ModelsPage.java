package org.corelink.feature.model;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.corelink.gossip.Mode;
import org.corelink.node.owner.Pods;
import org.corelink.ui.context.Console;
import org.corelink.ui.context.ConsoleFacts;
import org.corelink.ui.page.node.NodePage;

/** The served models of all nodes, a line for each. */
@Named
@RequestScoped
public class ModelsPage {
    private final ModelListing listing;
    private final boolean shared;

    @Inject
    public ModelsPage(Console console) {
        listing = console.get(Models.class).listing();
        shared = console.get(ConsoleFacts.class).mode() != Mode.OPEN;
    }

    /** The models, then the idle servers. */
    public List<ModelLine> getLines() {
        return Stream.concat(listing.models().stream(), listing.idleServers().stream())
                .toList();
    }

    /** Whether a line has a server without a model. */
    public boolean isIdle(ModelLine line) {
        return listing.idleServers().contains(line);
    }

    public List<ModelListing.Unlisted> getUnlisted() {
        return listing.unlisted();
    }

    /** The names of the models that a user serves, each once; empty for none. */
    public String namesOf(String account) {
        List<ModelLine> own = listing.models().stream()
                .filter(line -> line.user() != null && Pods.account(line.user()).equals(account))
                .toList();
        String names = own.stream()
                .map(line -> line.model().name())
                .filter(name -> !name.isEmpty())
                .distinct()
                .collect(Collectors.joining(", "));
        // Unlisted models have no user, so they count only where the user serves all listed ones.
        int more = listing.unlisted().stream()
                .filter(rest -> listing.models().stream()
                        .filter(line -> line.node().id().equals(rest.node().id()))
                        .allMatch(own::contains))
                .mapToInt(ModelListing.Unlisted::count)
                .sum();
        return names.isEmpty() || more == 0 ? names : names + " and " + more + " more";
    }

    /** Whether a model has a cost. */
    public boolean isPriced() {
        return listing.models().stream().anyMatch(line -> !line.cost().isEmpty());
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
