package org.corelink.feature.usage;

import org.corelink.cluster.ClusterView;
import org.corelink.cluster.People;
import org.corelink.cluster.People.Person;
import org.corelink.node.usage.UserUsage;
import org.corelink.shared.JsonFields;
import org.corelink.ui.api.Snapshot;

/** The users of GPUs as JSON. */
final class PeopleJson {
    private static final long BYTES_PER_MIB = 1L << 20;
    private static final long SECONDS_PER_MINUTE = 60;

    private PeopleJson() {}

    static byte[] of(Snapshot snapshot) {
        ClusterView view = snapshot.view();
        People people = People.of(view, snapshot.time());
        return JsonFields.document(json -> json.number("revision", view.revision())
                .number("nodeCount", people.nodes())
                .number("publishingNodeCount", people.publishing())
                .objects("people", people.people(), PeopleJson::person));
    }

    private static void person(JsonFields json, Person person) {
        Long memory = person.memoryMiB();
        json.text("user", person.name())
                .number("gpuCount", person.gpus())
                .number("guessedGpuCount", person.guessedGpus())
                .number("memoryUsedBytes", memory == null ? null : (Long) (memory * BYTES_PER_MIB));
        UserUsage usage = person.usage();
        if (usage != null) {
            json.number("gpuSecondsDay", usage.day() * SECONDS_PER_MINUTE)
                    .number("gpuSecondsWeek", usage.week() * SECONDS_PER_MINUTE)
                    .number("idleGpuSecondsWeek", usage.idle() * SECONDS_PER_MINUTE)
                    .flag("outdated", person.isOutdated());
        }
        json.objects(
                "nodes",
                person.nodes(),
                (fields, node) -> fields.text("id", node.id().value()).text("host", node.name()));
    }
}
