package org.corelink.node.gpu.smi;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.corelink.shared.PrintableText;

/**
 * A table as nvidia-smi prints it. Reading never fails: a line that is no row is a remark, unless it reports a card that could
 * not be asked.
 *
 * @param rows cells by the names of their columns
 * @param broken the driver's words on cards that could not be asked, by their bus ids
 * @param remarks other lines, cleaned and bounded
 */
record NvidiaSmiTable(List<Map<String, String>> rows, Map<String, String> broken, List<String> remarks) {
    /** Longest remark, in characters. */
    static final int MAX_REMARK_LENGTH = 120;

    private static final int MAX_ROWS = 10_000;
    private static final int MAX_REMARKS = 16;
    private static final String SEPARATOR = ", ";
    private static final Pattern NO_HANDLE = Pattern.compile("(?is)Unable to determine the device handle for GPU ?"
            + "(?:[0-9]{1,3}: ?)?([0-9A-Fa-f]{4,8}):([0-9A-Fa-f]{2}:[0-9A-Fa-f]{2}\\.[0-7]): ?(.+?)(?:\\. .*)?");

    /** Reads what was printed for these columns. */
    static NvidiaSmiTable parse(List<String> columns, String output) {
        NvidiaSmiTable table = new NvidiaSmiTable(new ArrayList<>(), new TreeMap<>(), new ArrayList<>());
        output.lines().map(String::strip).filter(line -> !line.isEmpty()).forEach(line -> table.add(columns, line));
        return table;
    }

    private void add(List<String> columns, String line) {
        String[] cells = line.split(SEPARATOR, columns.size());
        Matcher noHandle = NO_HANDLE.matcher(line);
        if (noHandle.matches()) {
            String domain = noHandle.group(1);
            String busId = "0".repeat(8 - domain.length()) + domain + ":" + noHandle.group(2);
            broken.put(busId.toUpperCase(Locale.ROOT), noHandle.group(3));
        } else if (cells.length == columns.size() && rows.size() < MAX_ROWS) {
            Map<String, String> row = new HashMap<>();
            for (int i = 0; i < cells.length; i++) {
                row.put(columns.get(i), cells[i].strip());
            }
            rows.add(row);
        } else if (remarks.size() < MAX_REMARKS) {
            remarks.add(PrintableText.clean(line, MAX_REMARK_LENGTH));
        }
    }
}
