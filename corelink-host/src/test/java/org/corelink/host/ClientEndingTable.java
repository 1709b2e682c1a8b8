package org.corelink.host;

import java.util.List;
import org.corelink.host.ProcessTrees.Way;

/** For other tools: only the two ways in which the client sends the signals. */
abstract class ClientEndingTable extends EndingTableIT {
    @Override
    List<Way> ways() {
        return List.of(Way.OWNER_KILLS, Way.TIME_LIMIT_WITHOUT_SERVER);
    }
}
