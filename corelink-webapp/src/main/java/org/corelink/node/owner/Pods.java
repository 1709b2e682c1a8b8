package org.corelink.node.owner;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.ProcFiles;
import org.corelink.shared.PrintableText;
import org.corelink.shared.files.ForeignFile;

/**
 * Names the pods of Kubernetes on this host: {@code "training/bert-0"} is pod {@code bert-0} of the namespace {@code training}. The kubelet
 * names the control group of a pod by its id, and the folder of its logs by namespace, name and id. Any thread.
 */
public final class Pods {
    /** Longest name that is kept, in characters. */
    public static final int MAX_LENGTH = 128;

    private static final String ID = "[0-9a-f]{8}(?:[-_][0-9a-f]{4}){3}[-_][0-9a-f]{12}|[0-9a-f]{32}";

    /** With systemd, the id has underscores. A pod from a file of the host has an id without dashes. */
    private static final Pattern GROUP =
            Pattern.compile("(?md)^(?>.*?kubepods).*?[/-]pod(" + ID + ")(?=\\.slice|[/:\\n]|$)");

    private static final Pattern LOGS = Pattern.compile("([a-z0-9-]{1,63})_([a-z0-9][a-z0-9.-]{0,252})_(?:" + ID + ")");

    private static final Pattern NAME = Pattern.compile("([a-z0-9-]{1,63}/)(?:[a-z0-9][a-z0-9.-]*)?");

    /** A notebook of JupyterHub. The pods of a deployment end with two random parts. */
    private static final Pattern NOTEBOOK =
            Pattern.compile("[a-z0-9-]{1,63}/jupyter-(?!.*-[0-9a-f]{8,10}-[a-z0-9]{5}$)[a-z0-9.-]+");

    /** Where the kubelet has its settings, by distribution. */
    private static final List<String> SETTINGS = List.of(
            "var/lib/kubelet/config.yaml",
            "etc/kubernetes/kubelet.conf",
            "etc/kubernetes/kubelet/config.json",
            "etc/kubernetes/kubelet/kubelet-config.json",
            "home/kubernetes/kubelet-config.yaml",
            "var/snap/microk8s/current/args/kubelet");

    /** Folders with further settings. */
    private static final List<String> MORE_SETTINGS = List.of(
            "etc/kubernetes/kubelet.conf.d",
            "etc/kubernetes/kubelet/config.json.d",
            "var/lib/rancher/k3s/agent/etc/kubelet.conf.d",
            "var/lib/rancher/rke2/agent/etc/kubelet.conf.d");

    /** In YAML, JSON, or as an option. */
    private static final Pattern LOG_FOLDER =
            Pattern.compile("(?i)\\bpod-?logs-?dir[\"']?(?=[:=\\s])\\s*+[:=]?\\s*+[\"']?/([^\"'\\s,}]++)");

    private final Path root;

    /** The pods of the host with this root folder, which is {@code /} outside tests. */
    public Pods(Path root) {
        this.root = root;
    }

    /** The name of the pod in which a process runs; empty if it runs in none. */
    Optional<String> of(LinuxProcess process) {
        return idIn(process.cgroups().paths()).flatMap(this::name);
    }

    /** The id of the pod that has this control group. */
    public static Optional<String> idIn(String group) {
        Matcher id = GROUP.matcher(group);
        return id.find() ? Optional.of(id.group(1).replace('_', '-')) : Optional.empty();
    }

    /** The name of the pod with this id. */
    public Optional<String> name(String id) {
        return id.matches(ID)
                ? logFolders()
                        .flatMap(logs -> ProcFiles.list(logs, "*_" + id).stream())
                        .map(folder -> LOGS.matcher(String.valueOf(folder.getFileName())))
                        .filter(Matcher::matches)
                        .map(parts -> PrintableText.cut(parts.group(1) + "/" + parts.group(2), MAX_LENGTH))
                        .findFirst()
                : Optional.empty();
    }

    /** The usual one, and those in the settings. */
    private Stream<Path> logFolders() {
        Stream<Path> settings = Stream.concat(
                SETTINGS.stream().map(root::resolve),
                MORE_SETTINGS.stream().flatMap(folder -> ProcFiles.list(root.resolve(folder), "*").stream()));
        return Stream.concat(
                Stream.of(root.resolve("var/log/pods")),
                settings.map(ForeignFile::readOrEmpty)
                        .flatMap(text -> ForeignFile.entries(text).stream())
                        .flatMap(line -> LOG_FOLDER.matcher(line).results())
                        .map(setting -> root.resolve(setting.group(1))));
    }

    /**
     * The account that has the GPU-hours and runs of a user. For pods it is their namespace, {@code "training/"}: a pod has a new name after
     * each start, and the pods of a run have different names. JupyterHub always gives a person the same pod.
     */
    public static String account(String user) {
        Matcher pod = NAME.matcher(user);
        if (!pod.matches()) {
            return user;
        }
        return NOTEBOOK.matcher(user).matches() ? PrintableText.cut(user, UserName.MAX_LENGTH) : pod.group(1);
    }

    /** Whether a user is a pod or a namespace. */
    static boolean isPod(String user) {
        return NAME.matcher(user).matches();
    }
}
