package org.corelink.feature.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a server reports. What is null is unknown.
 *
 * @param models that it has loaded
 * @param needsKey whether it requires a key
 */
record ServerReport(List<Loaded> models, @Nullable Boolean needsKey) {
    ServerReport {
        models = List.copyOf(models);
    }

    /** The same models, while their server does not answer. */
    ServerReport withoutUse() {
        return new ServerReport(
                models.stream()
                        .map(model -> new Loaded(model.name, model.isAsleep, Counts.UNKNOWN, model.memory))
                        .toList(),
                needsKey);
    }

    /**
     * A loaded model.
     *
     * @param name empty if unknown
     * @param isAsleep whether the server has unloaded it until the next request
     */
    record Loaded(String name, boolean isAsleep, Counts counts, Memory memory) {
        /** A model of which only the name is known. */
        static Loaded named(String name) {
            return new Loaded(name, false, Counts.UNKNOWN, Memory.UNKNOWN);
        }
    }

    /**
     * The requests for a model.
     *
     * @param running requests that the server answers now
     * @param waiting requests that wait
     * @param tokens generated since the start of the server
     * @param steps since the start of the server. Each generates a token for all running requests
     * @param tokensPerSecond as the server reports it
     * @param trace a text that changes with each request, also if it generates no token
     */
    record Counts(
            @Nullable Integer running,
            @Nullable Integer waiting,
            @Nullable Double tokens,
            @Nullable Double steps,
            @Nullable Integer tokensPerSecond,
            @Nullable String trace) {
        static final Counts UNKNOWN = new Counts(null, null, null, null, null, null);

        /** Whether the server counts its requests and tokens. */
        boolean isComplete() {
            return running != null && tokens != null;
        }
    }

    /**
     * The memory of a model.
     *
     * @param gpuMiB on the GPUs
     * @param cpuPercent part of the model that runs on the CPU
     */
    record Memory(@Nullable Integer gpuMiB, @Nullable Integer cpuPercent) {
        static final Memory UNKNOWN = new Memory(null, null);
    }
}
