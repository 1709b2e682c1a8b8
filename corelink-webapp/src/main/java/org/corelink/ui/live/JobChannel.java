package org.corelink.ui.live;

/** Carries updates to open Jobs pages. They share the push connection with the cluster page, but get none of its updates. */
public interface JobChannel {
    boolean hasJobPages();

    /** Sends an update to each Jobs page. Never blocks. */
    void sendJobs(byte[] json);
}
