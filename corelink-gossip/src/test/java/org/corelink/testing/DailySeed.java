package org.corelink.testing;

import java.time.LocalDate;
import java.time.ZoneOffset;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/** Seeds every jqwik property with the date, so that CI and a developer get the same inputs. {@code -Dcorelink.seed} overrides it. */
public final class DailySeed implements AroundPropertyHook {
    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        if (context.attributes().seed().isEmpty()) {
            long today = LocalDate.now(ZoneOffset.UTC).toEpochDay();
            context.attributes().setSeed(Long.toString(Long.getLong("corelink.seed", today)));
        }
        return property.execute();
    }

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }
}
