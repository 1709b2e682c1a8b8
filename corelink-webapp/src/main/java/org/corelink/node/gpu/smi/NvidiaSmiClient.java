package org.corelink.node.gpu.smi;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.node.exec.ProgramResult;
import org.corelink.node.gpu.smi.NvidiaSmiProcess.NoAnswerException;

/**
 * Queries nvidia-smi. If the installed version does not support a column, nvidia-smi rejects the whole query; the
 * column is then removed for good. One thread.
 */
final class NvidiaSmiClient {
    private static final Pattern UNKNOWN_COLUMN = Pattern.compile("Field \"([^\"]{1,80})\" is not a valid field");

    private final NvidiaSmiProcess process;
    private final Map<NvidiaSmiQuery, List<String>> columns = new EnumMap<>(NvidiaSmiQuery.class);

    NvidiaSmiClient(NvidiaSmiProcess process) {
        this.process = process;
        for (NvidiaSmiQuery query : NvidiaSmiQuery.values()) {
            columns.put(query, new ArrayList<>(query.columns()));
        }
    }

    /**
     * Runs a query.
     *
     * @throws NoAnswerException if nvidia-smi did not end by itself
     */
    NvidiaSmiAnswer ask(NvidiaSmiQuery query) throws NoAnswerException {
        List<String> asked = columns.get(query);
        while (true) {
            ProgramResult.Ended answer = process.run(query.arguments(asked));
            Matcher unknown = UNKNOWN_COLUMN.matcher(answer.output() + answer.errors());
            if (!unknown.find() || !asked.remove(unknown.group(1))) {
                return new NvidiaSmiAnswer(
                        answer.exitCode(), NvidiaSmiTable.parse(asked, answer.output()), answer.errors());
            }
        }
    }

    /**
     * The answer of nvidia-smi to a query.
     *
     * @param exitCode 0 = success
     * @param table its standard output
     * @param errors its standard error
     */
    record NvidiaSmiAnswer(int exitCode, NvidiaSmiTable table, String errors) {}
}
