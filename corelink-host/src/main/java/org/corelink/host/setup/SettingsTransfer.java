package org.corelink.host.setup;

import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.shared.Impure;

/** Gives nodes what the lab already has. Passwords only pass through the admin's own logins, and never reach a message. */
@Impure
record SettingsTransfer(SetupNodes nodes, SetupPlan plan) {
    private static final Pattern HEADER = Pattern.compile("file ([0-9]{1,12}) (roles|alerts|[^/]*password)");

    /** Leaves room for the last jobs of a node, which the others may have missed. */
    private static final long ID_STEP = 1_000;

    void copy(String file) throws SetupException, InterruptedException {
        for (NodeFacts node : plan.nodes()) {
            for (SettingsPlan.Copy copy : plan.settings().copiesFor(node)) {
                if (copy.file().equals(file)) {
                    copy(copy, nodes.shell(node));
                }
            }
        }
    }

    private void copy(SettingsPlan.Copy copy, NodeShell to) throws SetupException, InterruptedException {
        nodes.progress(to, "Copying the file " + copy.file() + "...");
        NodeShell.Reply reply = nodes.shell(copy.from()).call("read_settings", copy.file());
        for (String part : String.join("\n", reply.lines()).split("\n(?=file )", -1)) {
            String[] lines = part.split("\n", 2);
            Matcher header = HEADER.matcher(lines[0]);
            if (!reply.hasCode(0) || !header.matches()) {
                throw new SetupException(copy.from().target() + ": Can't read the file " + copy.file()
                        + " or a password file in its data directory. Check that disk.");
            }
            String content = lines.length == 1 ? "" : lines[1].replace("\n", "");
            to.require(
                    "Can't store the file " + header.group(2) + ".",
                    "add_setting",
                    header.group(2),
                    header.group(1),
                    content);
        }
    }

    /** A reinstalled node would start at job 1, although the others still list jobs of that name. */
    void skipUsedJobIds() throws SetupException, InterruptedException {
        List<NodeFacts> members =
                plan.nodes().stream().filter(NodeFacts::isMember).toList();
        if (members.isEmpty()) {
            return;
        }
        for (NodeFacts node : plan.nodes()) {
            if (node.isMember()) {
                continue;
            }
            NodeShell shell = nodes.shell(node);
            List<OptionalLong> replies = nodes.ask(members, member -> askLastJobId(member, node));
            long last =
                    replies.stream().mapToLong(reply -> reply.orElse(0)).max().orElseThrow();
            if (last > 0) {
                skipJobIds(shell, last);
            }
            if (replies.stream().anyMatch(OptionalLong::isEmpty)) {
                nodes.progress(shell, "Not all nodes could tell its earlier job IDs. If it had any, some may repeat.");
            }
        }
    }

    /** Empty if the member doesn't respond. An earlier release doesn't know the command. */
    private OptionalLong askLastJobId(NodeFacts member, NodeFacts node) throws SetupException, InterruptedException {
        NodeShell.Reply reply = nodes.shell(member).call("ask", "last-job-id", node.name());
        if (!reply.hasCode(0)) {
            return OptionalLong.empty();
        }
        return reply.lines().stream()
                .filter(line -> line.matches("[0-9]{1,8}"))
                .mapToLong(Long::parseLong)
                .max();
    }

    private void skipJobIds(NodeShell shell, long last) throws SetupException, InterruptedException {
        long skipped = (last / ID_STEP + 1) * ID_STEP;
        boolean isDone =
                shell.call("ask", "skip-job-ids", Long.toString(skipped)).hasCode(0);
        nodes.progress(
                shell,
                isDone
                        ? "Job IDs continue after " + skipped + ", because other nodes still list earlier jobs."
                        : "Can't skip job IDs, so those up to " + last + " will repeat.");
    }
}
