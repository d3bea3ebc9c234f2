package io.holdfast.kit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * A test, or a class of them, that takes long, installs packages or starts a cluster. {@code mvn verify} leaves it out,
 * and {@code .ci/run} runs it afterwards. So does Maven with {@code -Dholdfast.tests=long}.
 */
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Tag("long")
public @interface LongTest {
}
