package org.corelink.testing;

import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/** Runs every jqwik property with its {@link Seeds}, unless it names a seed itself. */
public final class PropertySeeds implements AroundPropertyHook {
    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        if (context.attributes().seed().isPresent()) {
            return property.execute();
        }
        String test = context.containerClass().getSimpleName() + "#"
                + context.targetMethod().getName();
        long[] seeds = Seeds.of(test, 0, 1);
        for (int i = 0; ; i++) {
            context.attributes().setSeed(Long.toString(seeds[i]));
            PropertyExecutionResult result = property.execute();
            if (result.status() == PropertyExecutionResult.Status.FAILED) {
                Seeds.keep(test, seeds[i]);
                return result;
            }
            if (i == seeds.length - 1) {
                return result;
            }
        }
    }

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }
}
