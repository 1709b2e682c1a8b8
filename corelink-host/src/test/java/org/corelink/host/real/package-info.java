/** CoreLink's Debian package on throwaway systemd hosts, with real programs such as sshd, Slurm and a kubelet. */
@NullMarked
package org.corelink.host.real;

import org.jspecify.annotations.NullMarked;
