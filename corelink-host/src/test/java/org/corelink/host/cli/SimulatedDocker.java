package org.corelink.host.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.corelink.host.machine.InspectOutput;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramResult;
import org.corelink.node.exec.ProgramRunner;

/** Keeps named containers as Docker does, and can fail at any command that changes one. */
final class SimulatedDocker implements ProgramRunner {
    enum Fault {
        /** The command fails and changes nothing. */
        REFUSED,
        /** The command fails, although Docker has carried it out, as after Ctrl-C. */
        INTERRUPTED,
        /** Docker carries the command out, and no later one reaches it, as after SIGKILL. */
        KILLED
    }

    record Container(String id, String status, InspectOutput details) {
        Container withStatus(String next) {
            return new Container(id, next, details);
        }
    }

    private static final List<String> CHANGES = List.of("run", "rename", "stop", "start", "rm");

    final Map<String, Container> containers = new LinkedHashMap<>();

    /** The status of the next new container. With {@code created}, {@code docker run} fails. */
    String nextStatus = "running";

    /** Runs just before {@code docker run}. */
    Runnable beforeRun = () -> {};

    boolean isToolkitBroken;

    private Fault fault = Fault.REFUSED;
    private int changesUntilFault = -1;
    private boolean isCutOff;
    private int created;

    /** The first change has the number 0. */
    void failAt(int change, Fault kind) {
        changesUntilFault = change;
        fault = kind;
    }

    void repair() {
        changesUntilFault = -1;
        isCutOff = false;
        isToolkitBroken = false;
        nextStatus = "running";
    }

    /** A line for each container, with its name, ID and status. */
    List<String> list() {
        return containers.entrySet().stream()
                .map(entry -> entry.getKey() + " " + entry.getValue().id + " " + entry.getValue().status)
                .toList();
    }

    @Override
    public ProgramResult run(Command command, Consumer<String> lines) {
        List<String> words = new ArrayList<>(command.argv());
        words.removeAll(List.of("docker", "container", "--force"));
        boolean isChange = CHANGES.contains(words.getFirst()) && !words.contains("--rm");
        boolean isFaulty = isChange && changesUntilFault-- == 0;
        try {
            require(!isCutOff && !(isFaulty && fault == Fault.REFUSED), "refused");
            isCutOff = isFaulty && fault == Fault.KILLED;
            String output = respond(words);
            require(!isFaulty, "interrupted");
            return new ProgramResult.Ended(command, 0, output, "");
        } catch (IllegalStateException e) {
            return new ProgramResult.Ended(command, 1, "", String.valueOf(e.getMessage()));
        }
    }

    private String respond(List<String> words) {
        String name = words.getLast();
        switch (words.getFirst()) {
            case "inspect" -> {
                Container found = find(name);
                return found.details
                        .with("/Id", found.id + "0".repeat(52))
                        .withStatus(found.status)
                        .text();
            }
            case "ls" -> {
                String filter = words.get(words.indexOf("--filter") + 1).substring("name=".length());
                return containers.entrySet().stream()
                        .filter(entry -> entry.getKey().matches(filter + ".*"))
                        .map(entry -> entry.getValue().id + " " + entry.getKey())
                        .collect(Collectors.joining("\n"));
            }
            case "run" -> create(words);
            case "rename" -> {
                requireFree(name);
                containers.put(name, find(words.get(1)));
                containers.remove(words.get(1));
            }
            case "stop" -> containers.put(name, find(name).withStatus("exited"));
            case "start" -> {
                require(!isToolkitBroken, "driver error");
                containers.put(name, find(name).withStatus("running"));
            }
            case "rm" -> containers.remove(name, find(name));
            default -> {}
        }
        return "";
    }

    private void create(List<String> words) {
        if (words.contains("--rm")) {
            require(!isToolkitBroken || !words.contains("--gpus"), "driver error");
            return;
        }
        beforeRun.run();
        requireFree("corelink");
        String line = String.join(" ", words);
        InspectOutput details = InspectOutput.recorded(nextStatus.equals("created") ? "created" : "running")
                .withEnv(words.stream()
                        .filter(word -> word.startsWith("CORELINK_"))
                        .toArray(String[]::new))
                .withCertificates(line.replaceFirst(".*source=(.*),target=/certificates.*", "$1"));
        String status = isToolkitBroken && words.contains("--gpus") ? "created" : nextStatus;
        containers.put("corelink", new Container("%012d".formatted(++created), status, details));
        require(!status.equals("created"), "driver error");
    }

    private Container find(String name) {
        require(containers.containsKey(name), "No such container: " + name);
        return containers.get(name);
    }

    private void requireFree(String name) {
        require(!containers.containsKey(name), "Conflict. The container name \"/" + name + "\" is already in use");
    }

    private static void require(boolean condition, String error) {
        if (!condition) {
            throw new IllegalStateException(error);
        }
    }
}
