package io.holdfast.kit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * A long test, or a class of them, for which {@code .ci/run} has no time. {@code .ci/release} runs it. Name its class
 * in the table of CONTRIBUTING.md, beside the packages that it tests.
 */
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
@LongTest
@Tag("release")
public @interface ReleaseTest {
}
