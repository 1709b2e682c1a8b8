package org.corelink.node.usage;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.corelink.node.Section;
import org.corelink.node.usage.ServedModel.Access;
import org.corelink.node.usage.ServedModel.Engine;
import org.corelink.node.usage.ServedModel.Placement;
import org.corelink.node.usage.ServedModel.Reach;
import org.corelink.node.usage.ServedModel.Use;
import org.corelink.shared.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * Section 1 of the payload, which lists up to 8 served models. An unknown number is -1. Later releases can append fields, and earlier
 * ones stop reading before the extension.
 *
 * <pre>
 * bytes            content
 * 1                length of the rest
 * 1 + text         name in UTF-8, up to 120 bytes
 * 1                engine: 0 other, 1 vLLM, 2 Ollama, 3 llama.cpp, 4 SGLang, 5 LM Studio, 6 llama-swap
 * 1                reach: 0 unknown, 1 this node only, 2 network, 3 Ray workers only,
 *                  4 one IP address (sent as 2 here), 5 API on another node
 * 1                flags: 1 TLS, 2 unloaded until the next request, 4 needs an API key, 8 needs none,
 *                  16 requests may need another name
 * 2                port, or 0 wherever earlier releases would build a wrong URL from it
 * 1 + 2 each       GPU indexes
 * 2, 2, 1          running requests, waiting requests, percentage of the model on the CPU
 * 4, 4, 4          tokens per second, minutes since the last request, GPU memory in MiB
 * 4, 4, 4          the server's PID, the first worker's PID, Wh per million tokens
 * 1 + 4 each       PIDs of the other workers, as many as fit
 * 1, 2, 2, 8       extension: exact reach, port, number of models that share the processes, generated tokens
 * 1 + text, twice  extension: the URL's host and path prefix in ASCII
 * </pre>
 */
final class ServedModelBytes {
    private static final int MAX_MODEL_BYTES = 256;
    private static final int MAX_GPUS = 16;

    private static final int TLS = 1;
    private static final int ASLEEP = 2;
    private static final int KEY = 4;
    private static final int NO_KEY = 8;
    private static final int OTHER_NAME = 16;

    private ServedModelBytes() {}

    /** The first models that have room. */
    static byte[] write(List<ServedModel> models) {
        return write(models, Section.MAX_BYTES);
    }

    static byte[] write(List<ServedModel> models, int maxBytes) {
        ByteBuffer out = ByteBuffer.allocate(maxBytes);
        int share = Math.min(MAX_MODEL_BYTES, maxBytes / Math.clamp(models.size(), 1, ServedModel.MOST));
        for (ServedModel model : models.stream().limit(ServedModel.MOST).toList()) {
            byte[] bytes = write(model, model.access(), share);
            if (bytes.length > MAX_MODEL_BYTES) {
                Access access = model.access();
                bytes = write(
                        model, new Access(access.reach(), access.port(), access.isTls(), access.needsKey()), share);
            }
            if (bytes.length > out.remaining()) {
                break;
            }
            out.put(bytes);
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    /** The workers after the first are written only as far as the model stays within its share of the bytes. */
    private static byte[] write(ServedModel model, Access access, int share) {
        byte[] name = bytes(model.name());
        Use use = model.use();
        Boolean needsKey = access.needsKey();
        ByteBuffer out = ByteBuffer.allocate(2 * MAX_MODEL_BYTES);
        out.put((byte) 0).put((byte) name.length).put(name);
        out.put(place(Engine.values(), model.engine()));
        out.put(place(Reach.values(), access.reach() == Reach.ONE_ADDRESS ? Reach.NETWORK : access.reach()));
        out.put((byte) ((access.isTls() ? TLS : 0)
                | (use.isAsleep() ? ASLEEP : 0)
                | (needsKey == null ? 0 : needsKey ? KEY : NO_KEY)
                | (model.isNameUsable() ? 0 : OTHER_NAME)));
        out.putShort((short) legacyPort(access));
        List<Integer> gpus = model.placement().gpus().stream().limit(MAX_GPUS).toList();
        out.put((byte) gpus.size());
        gpus.forEach(gpu -> out.putShort(gpu.shortValue()));
        out.putShort((short) known(use.running(), Short.MAX_VALUE));
        out.putShort((short) known(use.waiting(), Short.MAX_VALUE));
        out.put((byte) known(model.placement().cpuPercent(), 100));
        out.putInt(known(use.tokensPerSecond(), Integer.MAX_VALUE));
        out.putInt(known(use.quietMinutes(), Integer.MAX_VALUE));
        out.putInt(known(model.placement().memoryMiB(), Integer.MAX_VALUE));
        out.putInt((int) model.placement().server());
        List<Long> workers = model.placement().workers();
        out.putInt(workers.getFirst().intValue());
        out.putInt(known(use.wattHours(), Integer.MAX_VALUE));
        byte[] extension = extension(model, access);
        int room = Math.max(0, share - out.position() - 1 - extension.length);
        List<Long> others = workers.stream().skip(1).limit(room / Integer.BYTES).toList();
        out.put((byte) others.size());
        others.forEach(pid -> out.putInt(pid.intValue()));
        out.put(extension).put(0, (byte) (out.position() - 1));
        return Arrays.copyOf(out.array(), out.position());
    }

    /**
     * Earlier releases build a URL from the port, {@code /v1}, and the node name or localhost. They show none for port 0, so they get
     * that wherever their URL would be wrong.
     */
    private static int legacyPort(Access access) {
        boolean isDefaultHost = access.reach() == Reach.NETWORK
                ? !access.host().isEmpty()
                : access.reach() == Reach.NODE && access.host().equals("localhost");
        return isDefaultHost && access.prefix().isEmpty() ? access.port() : 0;
    }

    private static byte[] extension(ServedModel model, Access access) {
        Long tokens = model.use().tokens();
        ByteBuffer out = ByteBuffer.allocate(MAX_MODEL_BYTES);
        out.put(place(Reach.values(), access.reach())).putShort((short) access.port());
        out.putShort((short) known(model.placement().sharedBy(), Short.MAX_VALUE));
        out.putLong(tokens == null ? -1 : tokens);
        for (String text : List.of(access.host(), access.prefix())) {
            out.put((byte) text.length()).put(text.getBytes(StandardCharsets.US_ASCII));
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    /** The beginning of a name that has room, in UTF-8. */
    private static byte[] bytes(String name) {
        String text = PrintableText.clean(name, ServedModel.MAX_NAME_BYTES);
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return bytes.length <= ServedModel.MAX_NAME_BYTES ? bytes : bytes(PrintableText.cut(text, text.length() - 1));
    }

    private static int known(@Nullable Integer number, int highest) {
        return number == null ? -1 : Math.clamp(number, 0, highest);
    }

    private static <E> byte place(E[] all, E constant) {
        return (byte) Arrays.asList(all).indexOf(constant);
    }

    static List<ServedModel> read(byte[] bytes) {
        List<ServedModel> models = new ArrayList<>();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        while (in.hasRemaining() && models.size() < ServedModel.MOST) {
            int length = Byte.toUnsignedInt(in.get());
            models.add(read(in.slice(in.position(), length)));
            in.position(in.position() + length);
        }
        return models;
    }

    private static ServedModel read(ByteBuffer in) {
        String name = PrintableText.clean(text(in), ServedModel.MAX_NAME_BYTES);
        Engine engine = constant(Engine.values(), in.get());
        Reach reach = constant(Reach.values(), in.get());
        int flags = in.get();
        Boolean needsKey = (flags & (KEY | NO_KEY)) == 0 ? null : (Boolean) ((flags & KEY) != 0);
        Access access =
                new Access(reach, Short.toUnsignedInt(in.getShort()), (flags & TLS) != 0, needsKey, "", "", true);
        List<Integer> gpus = new ArrayList<>();
        for (int left = in.get(); left > 0; left--) {
            gpus.add(Short.toUnsignedInt(in.getShort()));
        }
        Integer running = number(in.getShort());
        Integer waiting = number(in.getShort());
        Integer cpuPercent = number(in.get());
        Integer tokens = number(in.getInt());
        Integer quiet = number(in.getInt());
        Integer memory = number(in.getInt());
        long server = Integer.toUnsignedLong(in.getInt());
        List<Long> workers = new ArrayList<>(List.of(Integer.toUnsignedLong(in.getInt())));
        Integer energy = in.hasRemaining() ? number(in.getInt()) : null;
        for (int left = in.hasRemaining() ? in.get() : 0; left > 0; left--) {
            workers.add(Integer.toUnsignedLong(in.getInt()));
        }
        int sharedBy = 1;
        long total = -1;
        if (in.hasRemaining()) {
            Reach exact = constant(Reach.values(), in.get());
            int port = Short.toUnsignedInt(in.getShort());
            sharedBy = Math.max(1, in.getShort());
            total = in.getLong();
            access = new Access(exact, port, access.isTls(), needsKey, text(in), text(in));
        }
        return new ServedModel(
                name,
                (flags & OTHER_NAME) == 0,
                engine,
                access,
                new Placement(gpus, memory, cpuPercent, server, workers, sharedBy),
                new Use(
                        (flags & ASLEEP) != 0,
                        running,
                        waiting,
                        tokens,
                        quiet,
                        energy,
                        total < 0 ? null : (Long) total));
    }

    private static String text(ByteBuffer in) {
        byte[] bytes = new byte[Byte.toUnsignedInt(in.get())];
        in.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static @Nullable Integer number(int sent) {
        return sent < 0 ? null : (Integer) sent;
    }

    /** The constant at this place; the first for one of a newer version. */
    private static <E> E constant(E[] all, int place) {
        return all[place >= 0 && place < all.length ? place : 0];
    }
}
