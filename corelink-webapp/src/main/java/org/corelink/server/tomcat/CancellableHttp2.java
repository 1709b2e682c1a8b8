package org.corelink.server.tomcat;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.apache.coyote.CloseNowException;
import org.apache.coyote.OutputBuffer;
import org.apache.coyote.Request;
import org.apache.coyote.Response;
import org.apache.coyote.http11.filters.GzipOutputFilter;
import org.apache.coyote.http11.filters.VoidOutputFilter;
import org.apache.coyote.http2.Http2OutputBuffer;
import org.apache.coyote.http2.Http2Protocol;

/**
 * HTTP/2 whose connections outlive a cancelled answer. If Tomcat's own gzip filter cannot finish, it ends all requests of the
 * connection: a browser that leaves a page would lose files of the next one.
 */
final class CancellableHttp2 extends Http2Protocol {
    /** Tomcat has no public way to another filter. */
    private static final VarHandle OUTPUT = output();

    private static VarHandle output() {
        try {
            return MethodHandles.privateLookupIn(Response.class, MethodHandles.lookup())
                    .findVarHandle(Response.class, "outputBuffer", OutputBuffer.class);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Tomcat has no Response.outputBuffer", e);
        }
    }

    /** Always false, so that Tomcat adds no filter of its own. */
    @Override
    public boolean useCompression(Request request, Response response) {
        if (super.useCompression(request, response)) {
            ((Http2OutputBuffer) OUTPUT.get(response)).addFilter(new StreamGzip());
        }
        return false;
    }

    /** Tomcat ends a failed stream normally before it resets it, and clients then ignore the reset. */
    static void preventNormalEnd(Response response) {
        if (OUTPUT.get(response) instanceof Http2OutputBuffer output) {
            output.addFilter(new VoidOutputFilter() {
                @Override
                public void end() throws IOException {
                    throw new CloseNowException("the response is incomplete");
                }
            });
        }
    }

    private static final class StreamGzip extends GzipOutputFilter {
        /** Tomcat ends an answer twice, and a failed end has closed the deflater. */
        private volatile boolean isEnded;

        @Override
        public void flush() throws IOException {
            if (!isEnded) {
                super.flush();
            }
        }

        @Override
        public void end() throws IOException {
            if (isEnded) {
                return;
            }
            isEnded = true;
            try {
                super.end();
            } catch (IOException e) {
                // This kind concerns one stream. Tomcat has closed a broken connection already.
                throw new CloseNowException(e);
            }
        }
    }
}
