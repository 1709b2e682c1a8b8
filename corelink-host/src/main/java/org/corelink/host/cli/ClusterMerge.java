package org.corelink.host.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.corelink.gossip.Keyring;
import org.corelink.gossip.Mode;
import org.corelink.host.certificates.CaCertificate.CaHash;
import org.corelink.host.certificates.CertificateStore;
import org.corelink.host.certificates.CertificateStore.StoreException;
import org.corelink.host.certificates.Enrolment.CaMembership;
import org.corelink.host.certificates.GroupKeyStore;
import org.corelink.host.certificates.GroupKeyStore.Sealing;
import org.corelink.host.certificates.HostNames;
import picocli.CommandLine.Option;

/** The part of {@code corelink join} for a node that already has the keys of another cluster. */
final class ClusterMerge {
    @Option(
            names = "--merge",
            description = "Leave the encrypted cluster that this node is in now. Its keys are backed up first.")
    private boolean merge;

    /** Whether the node may join this CA; prints the reason if not. Call it before the invitation is used. */
    boolean allows(CommandContext context, CaHash inviter) throws IOException, StoreException {
        CertificateStore store = context.store();
        HostNames names = context.localNames();
        if (store.groupKeys(names).load().isEmpty()
                || merge
                || store.enrolment(names).isJoining(inviter)
                || store.ca(names)
                        .filter(ca -> inviter.matches(ca.certificate()))
                        .isPresent()) {
            return true;
        }
        context.terminal().printError(describeCluster(store, names));
        context.terminal()
                .printError("To move this node to the inviting node's cluster, run the same command again with --merge"
                        + " at the end. That backs up the current keys first. Nothing was changed, and the invitation"
                        + " is still valid.");
        return false;
    }

    private static String describeCluster(CertificateStore store, HostNames names) throws StoreException {
        Optional<CaMembership> membership = store.enrolment(names).membership();
        if (membership.isPresent()) {
            return "This node is already in " + membership.get().issuer() + "'s encrypted cluster.";
        }
        List<String> members = store.joinedNodes(names).names();
        return "This node has its own encrypted cluster, because encryption was also turned on here. "
                + (members.isEmpty()
                        ? "No other node has joined it."
                        : "These nodes have joined it and need to move too: " + String.join(", ", members) + ".");
    }

    /** Stores the keys that the node has received. Call it before the new certificate is stored. */
    Sealing adopt(CommandContext context, Keyring keyring, Mode mode) throws IOException, StoreException {
        CertificateStore store = context.store();
        HostNames names = context.localNames();
        GroupKeyStore keys = store.groupKeys(names);
        if (!merge
                || keys.load()
                        .filter(own -> own.keyring().cluster() != keyring.cluster())
                        .isEmpty()) {
            return keys.adopt(keyring, mode);
        }
        List<String> members = store.enrolment(names).membership().isPresent()
                ? List.of()
                : store.joinedNodes(names).names();
        Path backup = keys.replaceCluster(keyring, mode, context.host().clock().instant());
        context.terminal().print("Backed up the former cluster's keys and this node's certificate to " + backup);
        if (!members.isEmpty()) {
            context.terminal()
                    .print("Also run a join command with --merge on the other nodes of the former cluster: "
                            + String.join(", ", members));
        }
        return keys.require();
    }
}
