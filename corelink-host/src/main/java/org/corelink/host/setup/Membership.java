package org.corelink.host.setup;

import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.corelink.feature.terminal.SetupState;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateValidation;
import org.corelink.host.certificates.RequestRules.RejectedException;
import org.corelink.shared.text.ShellWord;

/**
 * Which node has the CA, and which nodes it doesn't accept. The CA's own records decide, not what a node believes. A CA that works is never
 * replaced, so {@code --new-ca} can be repeated after an interruption.
 *
 * @param replacesCa whether the admin has given {@code --new-ca}
 */
record Membership(List<NodeFacts> nodes, boolean replacesCa) {
    /** Of a certificate in Base64, as {@code lib/setup-node} lists those of the CA. */
    private static final int SIGNATURE_CHARS = 32;

    enum Standing {
        MEMBER(""),
        FIRST_CA("create the cluster's CA"),
        NEW_CA("replace the lost CA"),
        NEW("join"),
        ORPHAN("join the new CA"),
        OTHER_CA("rejoin (the CA doesn't accept its certificate, which is from another CA or long expired)"),
        NOT_IN_BACKUP("rejoin (the CA has no record of its certificate, as after a restore)"),
        OTHER_KEYS("rejoin (its keys differ from the CA's, as after a missed rotation or a restore)"),
        EVICTED("rejoin, which needs its own confirmation (it was evicted)"),
        MAYBE_EVICTED(
                "rejoin, which needs its own confirmation (it has joined after the CA's backup, or an earlier release"
                        + " has evicted it)");

        final String step;

        Standing(String step) {
            this.step = step;
        }

        boolean joins() {
            return this != MEMBER && this != FIRST_CA && this != NEW_CA;
        }

        boolean needsConfirmation() {
            return this == EVICTED || this == MAYBE_EVICTED;
        }
    }

    boolean isNewCluster() {
        return nodes.stream().noneMatch(node -> node.has("cluster") || node.has("issuer"));
    }

    /** A node that has never started has neither a certificate nor a CA yet. */
    private static boolean hasCa(NodeFacts node) {
        if (!node.isMember() || node.has("issuer")) {
            return false;
        }
        Optional<X509Certificate> own = node.certificate("certificate");
        Optional<X509Certificate> ca = node.certificate("ca-certificate");
        return own.isEmpty() || (ca.isPresent() && CertificateValidation.isSignedBy(own.get(), ca.get()));
    }

    /** The node that has the CA, or gets it. Empty if it wasn't named. */
    Optional<NodeFacts> caNode() {
        Optional<NodeFacts> present = nodes.stream().filter(Membership::hasCa).findFirst();
        boolean getsCa = present.isEmpty() && (replacesCa || isNewCluster());
        return getsCa ? nodes.stream().findFirst() : present;
    }

    /** The nodes of a cluster whose CA is on none of the named nodes. */
    private List<NodeFacts> orphans() {
        Set<String> withCa = nodes.stream()
                .filter(Membership::hasCa)
                .map(node -> node.get("cluster"))
                .collect(Collectors.toSet());
        return nodes.stream()
                .filter(node -> node.has("cluster") && !withCa.contains(node.get("cluster")))
                .toList();
    }

    /** Each node's standing, by its target. */
    Map<String, Standing> standings() {
        Optional<NodeFacts> ca = caNode();
        Map<String, Standing> standings = new HashMap<>();
        for (NodeFacts node : nodes) {
            standings.put(node.target(), standing(node, ca));
        }
        return standings;
    }

    private static Standing standing(NodeFacts node, Optional<NodeFacts> ca) {
        if (ca.isPresent() && ca.get().target().equals(node.target())) {
            if (hasCa(node)) {
                return Standing.MEMBER;
            }
            return node.has("cluster") ? Standing.NEW_CA : Standing.FIRST_CA;
        }
        if (!node.isMember()) {
            return Standing.NEW;
        }
        if (ca.isEmpty()) {
            return Standing.MEMBER;
        }
        if (!hasCa(ca.get()) || !node.get("cluster").equals(ca.get().get("cluster"))) {
            return Standing.ORPHAN;
        }
        boolean isKnown =
                node.has("issuer") && node.has("certificate") && ca.get().has("ca-certificate");
        return isKnown ? standingWith(node, ca.get()) : Standing.MEMBER;
    }

    private static Standing standingWith(NodeFacts node, NodeFacts ca) {
        Optional<X509Certificate> own = node.certificate("certificate");
        String name = own.flatMap(CertificateValidation::nodeName)
                .map(CertificateStore::fileName)
                .orElse(node.get("certified-name"));
        String issued = ca.get("issued/" + name + ".crt");
        if (ca.has("issued/" + name + ".evicted") && issued.isEmpty()) {
            return Standing.EVICTED;
        }
        if (issued.isEmpty() && ca.has("unmarked-evictions")) {
            return Standing.MAYBE_EVICTED;
        }
        if (own.isEmpty() || !isValid(own.get(), ca)) {
            return Standing.OTHER_CA;
        }
        String text = node.get("certificate");
        if (!issued.contains(text.substring(text.length() - SIGNATURE_CHARS))) {
            return Standing.NOT_IN_BACKUP;
        }
        return node.get("keys").equals(ca.get("keys")) ? Standing.MEMBER : Standing.OTHER_KEYS;
    }

    private static boolean isValid(X509Certificate certificate, NodeFacts ca) {
        try {
            var _ = CertificateValidation.checkNode(
                    certificate, ca.certificate("ca-certificate").orElseThrow(), ca.received());
            return true;
        } catch (RejectedException _) {
            return false;
        }
    }

    /** Why setup can't make one cluster of these nodes. {@code command} is the admin's, to which advice appends. */
    Optional<String> problem(String command, BiFunction<NodeFacts, String, String> onNode) {
        List<NodeFacts> orphans = orphans();
        Collection<String> clusters = nodes.stream()
                .filter(node -> node.has("cluster") && !(replacesCa && orphans.contains(node)))
                .collect(Collectors.groupingBy(
                        node -> node.get("cluster"),
                        LinkedHashMap::new,
                        Collectors.mapping(NodeFacts::target, Collectors.joining(", "))))
                .values();
        if (clusters.size() > 1) {
            return Optional.of("These nodes are in separate encrypted clusters: " + String.join("; ", clusters)
                    + ". To merge them, paste an invitation's command with --merge on each node that should move. To"
                    + " get one, run: " + onNode.apply(caNode().orElse(nodes.getFirst()), "sudo corelink invite")
                    + (isCaMissing() ? "\n" + ifLost(command) : ""));
        }
        if (replacesCa) {
            return replacementProblem(orphans, command);
        }
        boolean needsNoCa = nodes.stream()
                .allMatch(node -> node.isMember()
                        && node.has("issuer")
                        && (node.isEncrypted() || node.state().isEmpty()));
        if (caNode().isPresent() || needsNoCa) {
            return Optional.empty();
        }
        Optional<String> issuer = formerCaNode();
        if (issuer.isEmpty() || nodes.stream().anyMatch(node -> node.isNamed(issuer.get()))) {
            return Optional.of(issuer.map(name -> name + " was the cluster's CA node, but its keys are gone. ")
                            .orElse("None of these nodes has the cluster's CA. ")
                    + ifLost(command));
        }
        return Optional.of("Only the cluster's CA node can add nodes and finish encryption. Name it too: " + command
                + " " + ShellWord.of(issuer.get()) + (isCaMissing() ? "\n" + ifLost(command) : ""));
    }

    private static String ifLost(String command) {
        return "If the CA is lost, restore its backup, as the manual describes under Repair a cluster. Without one,"
                + " replace it: "
                + command + " --new-ca";
    }

    private Optional<String> replacementProblem(List<NodeFacts> orphans, String command) {
        if (orphans.isEmpty()) {
            return caNode().filter(ca -> hasCa(ca) && !ca.has("has-new-ca"))
                    .map(ca -> "The cluster's CA is on " + ca.target() + ", and it works. Leave out --new-ca.");
        }
        Optional<NodeFacts> served = orphans.stream().filter(this::seesItsCa).findFirst();
        if (served.isPresent()) {
            return Optional.of(
                    "The CA node " + served.get().get("issuer") + " is still online, so its CA isn't replaced."
                            + " Name it too, and leave out --new-ca. If it has just failed, try again in a minute.");
        }
        List<SetupState.Peer> unnamed = orphans.stream()
                .flatMap(node -> node.peers().stream())
                .filter(peer -> peer.hasJoined() && !isNamed(peer))
                .distinct()
                .toList();
        if (unnamed.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("A new CA would cut off "
                + unnamed.stream().map(SetupState.Peer::name).collect(Collectors.joining(", "))
                + ". Name all online nodes: " + command
                + unnamed.stream()
                        .map(peer -> " " + ShellWord.of(peer.address()))
                        .collect(Collectors.joining()));
    }

    private boolean isNamed(SetupState.Peer peer) {
        return nodes.stream().anyMatch(node -> node.addresses().contains(peer.address()));
    }

    /** A new machine can have the former CA node's name and address. */
    private boolean seesItsCa(NodeFacts node) {
        String address = node.get("responding-ca");
        boolean responds = !address.isEmpty()
                && nodes.stream().noneMatch(other -> other.addresses().contains(address) || other.isNamed(address));
        return responds
                || node.peers().stream()
                        .anyMatch(peer -> peer.hasJoined() && peer.name().equals(node.get("issuer")) && !isNamed(peer));
    }

    private boolean isCaMissing() {
        List<NodeFacts> orphans = orphans();
        return !orphans.isEmpty() && orphans.stream().noneMatch(this::seesItsCa);
    }

    private Optional<String> formerCaNode() {
        return orphans().stream()
                .filter(node -> node.has("issuer"))
                .map(node -> node.get("issuer"))
                .findFirst();
    }

    /** Whether browsers need another CA certificate afterward. */
    boolean changesCa() {
        return replacesCa
                && (!orphans().isEmpty()
                        || caNode().filter(ca -> ca.has("has-new-ca")).isPresent());
    }

    List<String> notes(String command) {
        if (caNode().isEmpty() && isCaMissing()) {
            return List.of("The CA node " + formerCaNode().orElse("")
                    + " isn't responding, so no certificate can be renewed. " + ifLost(command));
        }
        if (changesCa()) {
            return List.of("The old keys are kept in each node's data directory, as former-cluster-*. Jobs go on, and"
                    + " browsers will need the new CA certificate.");
        }
        return List.of();
    }
}
