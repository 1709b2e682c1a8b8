package org.corelink.node.slurm;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.corelink.node.exec.Command;
import org.corelink.node.exec.ProgramResult;
import org.corelink.node.exec.ProgramRunner;

/** Responds like scontrol, sinfo and squeue on a node named vm. */
final class FakeController implements ProgramRunner {
    final Map<String, String> jobs = new TreeMap<>();
    final List<String> requests = new ArrayList<>();
    List<String> lastCommand = List.of();
    String gresUsed = "gpu:0";
    boolean isDown;
    boolean hidesPartitions;

    /** A running job of anna, shortened. */
    static String job(String id, String gres) {
        return """
            JobId=ID JobName=train
               UserId=anna(1001) GroupId=anna(1001) MCS_label=N/A
               JobState=RUNNING Reason=None Dependency=(null)
               RunTime=00:00:05 TimeLimit=01:00:00 TimeMin=N/A
               StartTime=1797769013 EndTime=Unknown Deadline=N/A
               JOB_GRES=(null)
                 Nodes=vm CPU_IDs=0-1 Mem=0 GRES=LIST
               WorkDir=/home/anna

            """.replace("=ID ", "=" + id + " ").replace("=LIST", "=" + gres);
    }

    @Override
    public ProgramResult run(Command command, Consumer<String> lines) {
        lastCommand = command.argv();
        String last = lastCommand.getLast();
        if (last.equals("aliases")) {
            return new ProgramResult.Ended(command, 0, "vm\n", "");
        }
        String id = last.replace("--jobs=", "");
        String kind = lastCommand.contains("sinfo")
                ? "sinfo"
                : !id.equals(last)
                        ? "status"
                        : lastCommand.contains("squeue") ? "squeue" : lastCommand.get(lastCommand.size() - 2);
        requests.add(kind.equals("job") || kind.equals("status") ? kind + " " + id : kind);
        if (isDown) {
            return new ProgramResult.TimedOut(command, "");
        }
        String output = switch (kind) {
            case "squeue" -> String.join("\n", jobs.keySet());
            case "sinfo" -> hidesPartitions ? "" : (gresUsed + "   \n").repeat(2);
            case "status" -> jobs.containsKey(id) ? id + " " + jobs.get(id).hashCode() + "\n" : null;
            case "node" -> "NodeName=" + last + " Arch=x86_64\n   GresUsed=" + gresUsed + "\n";
            default -> jobs.get(last);
        };
        return output == null
                ? new ProgramResult.Ended(command, 1, "", "slurm_load_jobs error: Invalid job id specified\n")
                : new ProgramResult.Ended(command, 0, output, "");
    }
}
