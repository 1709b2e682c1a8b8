package org.corelink.ui.page.dashboard;

import java.util.List;
import java.util.Set;
import org.corelink.cluster.NodeColumn;
import org.corelink.cluster.NodeView;
import org.corelink.node.gpu.Gpu;

/** The tiles of a node's GPUs. The words are those of {@link NodeColumn}, and tiles.js gives them the same classes. */
final class GpuTiles {
    private static final int STEP = 10;
    private static final int LAST_STEP = 9;

    private GpuTiles() {}

    /** An element for each word of {@link NodeColumn#tiles}. GPUs that the search does not find are marked. */
    static String html(NodeView node, String tiles, Set<String> found) {
        List<Gpu> gpus = node.state().gpus();
        if (gpus.isEmpty()) {
            return "";
        }
        String[] words = tiles.split(" ", -1);
        StringBuilder html = new StringBuilder();
        for (int place = 0; place < words.length; place++) {
            boolean other = !found.contains(Integer.toString(gpus.get(place).index()));
            html.append("<i class=\"")
                    .append(styleClass(words[place]))
                    .append(other ? " other" : "")
                    .append("\" data-gpu=\"")
                    .append(gpus.get(place).index())
                    .append("\">")
                    .append(words[place])
                    .append("</i>");
        }
        return html.toString();
    }

    private static String styleClass(String word) {
        if (Character.isDigit(word.charAt(0))) {
            return word.endsWith(NodeColumn.HOT) ? "hot" : "l" + Math.min(LAST_STEP, Integer.parseInt(word) / STEP);
        }
        return switch (word) {
            case NodeColumn.BROKEN -> "lost";
            case NodeColumn.RESERVED -> "reserved";
            case NodeColumn.HELD -> "idle";
            case "free" -> word;
            default -> "old";
        };
    }
}
