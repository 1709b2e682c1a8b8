package org.corelink.ui.live;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * An update that is encoded and compressed once for all pages that show the same part of the cluster, when the first of them needs
 * it. Any thread; two threads may encode it twice, with the same result.
 */
public final class LiveMessage {
    private final Form nodes;
    private final Form all;

    /**
     * A message with two forms.
     *
     * @param encode returns the update as JSON; its argument is as for {@link LiveUpdate#encode}
     */
    LiveMessage(Function<Boolean, byte[]> encode) {
        nodes = new Form(() -> encode.apply(true));
        all = new Form(() -> encode.apply(false));
    }

    /** The form for pages that only show the list of nodes, or for all others. */
    Form form(boolean isOfNodes) {
        return isOfNodes ? nodes : all;
    }

    /** The same bytes for many pages. */
    static final class Form {
        private final Supplier<byte[]> json;
        private volatile byte @Nullable [] bytes;
        private volatile @Nullable String text;

        Form(Supplier<byte[]> json) {
            this.json = json;
        }

        /** For WebSockets. Not a copy, because a copy for each page would cost more than sending. */
        @SuppressWarnings("MutableMethodReturnType")
        byte[] bytes() {
            byte[] known = bytes;
            if (known == null) {
                known = deflate(json.get());
                bytes = known;
            }
            return known;
        }

        /** As Base64, for server-sent events and long polling. */
        String text() {
            String known = text;
            if (known == null) {
                known = Base64.getEncoder().encodeToString(bytes());
                text = known;
            }
            return known;
        }
    }

    /** Raw deflate (RFC 1951), which browsers can decompress. */
    private static byte[] deflate(byte[] json) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (Deflater deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, true);
                DeflaterOutputStream deflated = new DeflaterOutputStream(out, deflater)) {
            deflated.write(json);
        } catch (IOException e) {
            throw new UncheckedIOException("Can't compress an update in memory", e);
        }
        return out.toByteArray();
    }
}
