package org.corelink.feature.site;

import org.corelink.shared.JsonFields;
import org.corelink.ui.api.SummaryJson;

/** The list of sites for programs. */
final class SiteJson {
    private SiteJson() {}

    static byte[] of(SiteList sites) {
        return JsonFields.document(
                json -> json.texts("problems", sites.problems()).objects("sites", sites.sites(), SiteJson::write));
    }

    private static void write(JsonFields json, SiteStatus site) {
        json.text("name", site.name())
                .flag("self", site.isOwn())
                .text("url", site.console())
                .number("ageSeconds", site.ageSeconds());
        if (site.totals() != null) {
            SummaryJson.totals(json, site.totals());
        }
        json.text("problem", site.problem().orElse(null))
                .text("reason", site.failure() == null ? null : site.failure().reason());
    }
}
