package io.holdfast.kit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * A long test, or a class of them, that only {@code .ci/release} runs. The tags of its class name its lane and its
 * subjects, as CONTRIBUTING.md describes. The test of a fixed leak, loss or double effect never gets this mark.
 */
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
@LongTest
@Tag("release")
public @interface ReleaseTest {
}
