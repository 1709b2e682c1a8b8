package org.corelink.job.page;

import java.util.List;
import org.corelink.cluster.history.metric.HistoryPeriod;
import org.corelink.cluster.history.metric.StoredReadings.GpuEnergy;

/** The stored energy use of each GPU. The usage feature provides it, because it already caches these sums. */
public interface EnergySource {
    List<GpuEnergy> energy(HistoryPeriod period);
}
