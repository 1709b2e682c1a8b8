package org.corelink.ui.api;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.corelink.node.NodeMetric;
import org.corelink.node.gpu.GpuMetric;
import org.corelink.shared.JsonFields;

/**
 * The documents of the API.
 *
 * @param openApi its description, OpenAPI 3.1
 * @param dashboard for Grafana
 * @param rules for Prometheus
 * @param tag changes with them
 */
@SuppressWarnings("ArrayRecordComponent") // They are written, and never compared.
public record Documents(byte[] openApi, byte[] dashboard, byte[] rules, String tag) {
    /** Placeholder for the GPU metrics. */
    private static final String METRICS = "\"gpuMetrics\": {}";

    private static final String SERVER = "\"url\": \"/\"";

    /**
     * The documents of this build.
     *
     * @param contextPath the path below which the console answers; empty for none
     * @throws UncheckedIOException if the build lacks them
     */
    public static Documents ofThisBuild(String version, String contextPath) {
        String openApi = new String(read("openapi.json"), StandardCharsets.UTF_8).replace(METRICS, metrics());
        for (NodeMetric metric : NodeMetric.values()) {
            openApi = openApi.replace(nodeMetrics(metric.jsonObject()), metrics(metric.jsonObject()));
        }
        openApi = openApi.replace(SERVER, SERVER.replace("/", contextPath + "/"));
        return new Documents(
                openApi.getBytes(StandardCharsets.UTF_8),
                read("grafana-dashboard.json"),
                read("prometheus-rules.yml"),
                "W/\"" + version + "\"");
    }

    private static String metrics() {
        byte[] object = JsonFields.document(json -> {
            for (GpuMetric metric : GpuMetric.values()) {
                json.object(
                        metric.jsonName(),
                        fields -> fields.text("type", "integer")
                                .text("description", metric.description())
                                .number("minimum", metric.unit().toJson(metric.lowest())));
            }
        });
        return members(object);
    }

    /** Stands in the description for the properties of metrics of a node that are in this object. */
    private static String nodeMetrics(String object) {
        return "\"nodeMetrics" + (object.isEmpty() ? "" : " of " + object) + "\": {}";
    }

    private static String metrics(String object) {
        return members(JsonFields.document(json -> Arrays.stream(NodeMetric.values())
                .filter(metric -> metric.jsonObject().equals(object))
                .forEach(metric -> json.object(
                        metric.jsonName(),
                        fields -> fields.text("type", metric.isWhole() ? "integer" : "number")
                                .text("description", metric.description())))));
    }

    private static String members(byte[] object) {
        return new String(object, 1, object.length - 2, StandardCharsets.UTF_8);
    }

    private static byte[] read(String name) {
        try (InputStream in = Documents.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IOException("this build lacks " + name);
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
