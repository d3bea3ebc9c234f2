package kotlin;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Kotlin's compiler puts this annotation on each class. */
@Retention(RetentionPolicy.RUNTIME)
public @interface Metadata {
}
