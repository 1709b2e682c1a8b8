package org.corelink.auth.pam;

import com.sun.jna.LastErrorException;
import com.sun.jna.NativeLong;
import org.corelink.auth.pam.AccountCheck.UnixAccount;
import org.corelink.node.linux.LinuxProcess;
import org.corelink.node.linux.RunningProcess;
import org.corelink.node.owner.ProcessContainer;
import org.corelink.shared.Impure;

/**
 * Sends signals to processes of this node, called as root in the PAM process.
 *
 * <p>A pidfd always refers to the same process. It is opened before the owner and the start are compared, so a process that
 * gets the same id later receives no signal.
 */
@Impure
final class ProcessSignals implements ProcessEnder {
    private static final System.Logger LOG = System.getLogger(ProcessSignals.class.getName());

    /** System calls have these numbers on every architecture that a JDK supports. Older C libraries have no functions for them. */
    private static final long PIDFD_SEND_SIGNAL = 424;

    private static final long PIDFD_OPEN = 434;

    private static final int SIGKILL = 9;
    private static final int SIGTERM = 15;

    /** Error number: no such process. */
    private static final int ESRCH = 3;

    @Override
    public EndResult end(RunningProcess process, boolean kill) {
        if (isProtected(process)) {
            return EndResult.REFUSED;
        }
        try {
            int descriptor = call(PIDFD_OPEN, process.pid(), 0);
            try {
                if (!process.isThere()) {
                    return EndResult.ENDED;
                }
                call(PIDFD_SEND_SIGNAL, descriptor, kill ? SIGKILL : SIGTERM);
                return EndResult.SENT;
            } finally {
                LibC.INSTANCE.close(descriptor);
            }
        } catch (LastErrorException e) {
            if (e.getErrorCode() == ESRCH) {
                return EndResult.ENDED;
            }
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Could not kill process {0}: {1}",
                    Long.toString(process.pid()),
                    e.getMessage());
            return EndResult.FAILED;
        }
    }

    private int call(long number, long first, long second) {
        NativeLong none = new NativeLong(0);
        return LibC.INSTANCE
                .syscall(new NativeLong(number), new NativeLong(first), new NativeLong(second), none, none)
                .intValue();
    }

    /** Kernel threads belong to root, so the user id excludes them too. */
    private static boolean isProtected(RunningProcess process) {
        ProcessHandle self = ProcessHandle.current();
        boolean own = process.pid() == self.pid()
                || self.parent().filter(parent -> parent.pid() == process.pid()).isPresent();
        return process.pid() <= 1
                || own
                || !(UnixAccount.isPerson(process.uid(), LoginDefinitions.firstPerson()) || isInContainer(process));
    }

    /** In a container, the processes of people can belong to root. */
    private static boolean isInContainer(RunningProcess process) {
        return ProcessContainer.of(LinuxProcess.of(process.pid())).isPresent();
    }
}
