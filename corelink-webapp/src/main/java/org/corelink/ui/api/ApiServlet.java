package org.corelink.ui.api;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.corelink.shared.Impure;
import org.corelink.shared.files.LimitException;
import org.corelink.shared.files.MemoryBudget;
import org.corelink.shared.files.UnansweredException;
import org.corelink.ui.api.AccessFilter.Grant;
import org.corelink.ui.api.ApiResponse.Problem;
import org.corelink.ui.api.ApiResponse.Streamed;

/** Answers calls of programs. Who may call is decided before. */
@Impure
public final class ApiServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;
    private static final System.Logger LOG = System.getLogger(ApiServlet.class.getName());

    private static final int MAX_RESPONSE_MIB = 48;

    private final transient Api api;
    private final transient MemoryBudget responses = new MemoryBudget(MAX_RESPONSE_MIB);

    public ApiServlet(Api api) {
        this.api = api;
    }

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        try {
            ApiResponse answer = api.answer(HttpTransfer.call(request));
            Streamed rest = request.getMethod().equals("HEAD") ? null : answer.rest();
            try (var _ = responses.take(answer.body().length + (rest == null ? 0 : Streamed.MAX_PART_BYTES))) {
                HttpTransfer.write(answer, response);
                if (answer.rest() != null) {
                    // Without this, the container would give a HEAD response the length 0.
                    response.flushBuffer();
                }
                if (rest != null) {
                    rest.writeTo(response.getOutputStream());
                }
            }
        } catch (RuntimeException e) {
            if (response.isCommitted()) {
                // The container logs it and aborts the response.
                throw e;
            }
            HttpTransfer.write(problem(e), response);
        }
    }

    private static ApiResponse problem(RuntimeException failure) {
        Optional<LimitException> limit = LimitException.in(failure);
        if (limit.isPresent()) {
            String detail = limit.get().getMessage() + ".";
            return limit.get().isTemporary()
                    ? Problem.NOT_READY.answer(detail).with("Retry-After", "5")
                    : Problem.NOT_POSSIBLE.answer(detail);
        }
        if (UnansweredException.in(failure).isPresent()) {
            return Problem.NOT_READY.answer("The data directory is not responding. Check its disk or file server.");
        }
        LOG.log(System.Logger.Level.ERROR, "An API request failed", failure);
        return Problem.INTERNAL_ERROR.answer("Internal error. See CoreLink's log for details.");
    }

    /** Carries calls and answers between the container and {@link Api}. */
    public static final class HttpTransfer {
        private HttpTransfer() {}

        public static ApiRequest call(HttpServletRequest request) {
            String more = request.getPathInfo();
            Map<String, List<String>> parameters = new LinkedHashMap<>();
            request.getParameterMap().forEach((name, values) -> parameters.put(name, Arrays.asList(values)));
            Grant grant = (Grant) request.getAttribute(Grant.ATTRIBUTE);
            return new ApiRequest(
                    request.getMethod(),
                    request.getServletPath() + (more == null ? "" : more),
                    parameters,
                    request.getHeader("Accept"),
                    request.getHeader("If-None-Match"),
                    grant == null ? null : grant.user().orElse(null),
                    grant != null && grant.session().isEmpty(),
                    request.getRemoteAddr());
        }

        /** Writes the answer without its streamed part; to a HEAD the container sends no body. */
        public static void write(ApiResponse answer, HttpServletResponse response) throws IOException {
            start(answer, response);
            // No length where there may be no body.
            if (answer.body().length > 0) {
                response.setContentLength(answer.body().length);
                response.getOutputStream().write(answer.body());
            }
        }

        /** Writes all but the body. */
        public static void start(ApiResponse answer, HttpServletResponse response) {
            response.setStatus(answer.status());
            answer.headers().forEach(response::setHeader);
        }
    }
}
