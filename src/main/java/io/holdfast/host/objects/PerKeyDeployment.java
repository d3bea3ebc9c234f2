package io.holdfast.host.objects;

import io.holdfast.model.TypeModel;
import io.holdfast.object.instance.CallRules;
import io.holdfast.object.instance.Recipe;
import io.holdfast.object.reference.ReferenceHost;
import io.vertx.core.internal.ContextInternal;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * One deployment of {@code SharedVerticle.perKey}.
 *
 * @param context null where no Vert.x runs the objects
 * @param references is asked in calls, because the deployment may come before its host
 */
@ApiStatus.Internal
public record PerKeyDeployment(Recipe recipe, CallRules rules, TypeModel model, ContextInternal context,
    Supplier<ReferenceHost> references) {
}
