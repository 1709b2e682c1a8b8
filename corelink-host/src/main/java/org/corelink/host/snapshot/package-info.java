/**
 * Makes the copy of a Git work tree in which a job with {@code --snapshot} runs, and moves its results to the project. It runs as the user, started by {@code lib/snapshot}.
 *
 * <p>File names are bytes, and needn't be UTF-8. So every string in this package, also a file's content and a message, has one character for
 * each byte. Only {@link org.corelink.host.snapshot.Disk} turns one into a {@code Path}.
 */
@NullMarked
package org.corelink.host.snapshot;

import org.jspecify.annotations.NullMarked;
