package org.corelink.auth;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import org.corelink.auth.SignIn.SignInOutcome;
import org.corelink.auth.pam.PamPrompt;
import org.corelink.shared.Impure;
import org.corelink.shared.files.BlockingThreads;
import org.jspecify.annotations.Nullable;

/**
 * The sign-in of a person, whom PAM can ask for more than the password. The attempt runs on a thread of its own and waits there for
 * each answer, which comes with another request. Any thread.
 */
@Impure
public final class SignInDialog {
    /** For an answer. A code has to be read from a phone. */
    static final Duration PATIENCE = Duration.ofMinutes(2);

    /** For the attempt to take an answer, if it still waits for one. */
    private static final long HANDOVER_MILLIS = 500;

    private static final System.Logger LOG = System.getLogger(SignInDialog.class.getName());

    private static final Executor ATTEMPTS = BlockingThreads.upTo(256, "sign-in");

    private final String address;
    private final BlockingQueue<Step> steps = new LinkedBlockingQueue<>();
    private final BlockingQueue<Optional<String>> answers = new SynchronousQueue<>();
    private volatile @Nullable PamPrompt prompt;

    public sealed interface Step {
        /** PAM asks for more. */
        record Asks(PamPrompt prompt) implements Step {}

        /** The attempt has ended. */
        record Ends(SignInOutcome outcome) implements Step {}

        /** The attempt had ended before the answer came. */
        record TooLate() implements Step {}
    }

    SignInDialog(String address) {
        this.address = address;
    }

    String address() {
        return address;
    }

    Step begin(SignIn signIn, String name, String password) throws InterruptedException {
        ATTEMPTS.execute(() -> steps.add(new Step.Ends(run(signIn, name, password))));
        return steps.take();
    }

    private SignInOutcome run(SignIn signIn, String name, String password) {
        try {
            return signIn.attempt(name, password, address, this::ask);
        } catch (InterruptedException | RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "A sign-in failed with an internal error.", e);
            return new SignInOutcome.Unavailable();
        }
    }

    private Optional<String> ask(PamPrompt next) throws InterruptedException {
        prompt = next;
        steps.add(new Step.Asks(next));
        Optional<String> answer = answers.poll(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        prompt = null;
        return answer == null ? Optional.empty() : answer;
    }

    /** What PAM asks for now; null if it waits for nothing. */
    public @Nullable PamPrompt prompt() {
        return prompt;
    }

    /** Answers the prompt. Blocks until the next step. */
    public Step answer(String text) throws InterruptedException {
        return answers.offer(Optional.of(text), HANDOVER_MILLIS, TimeUnit.MILLISECONDS)
                ? steps.take()
                : new Step.TooLate();
    }

    /** Ends the attempt if it waits for an answer. */
    void abandon() {
        var _ = answers.offer(Optional.empty());
    }
}
