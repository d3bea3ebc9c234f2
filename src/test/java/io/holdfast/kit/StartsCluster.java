package io.holdfast.kit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A long test, or a class of them, that starts a cluster. Such tests run one at a time, also in different JVMs, because
 * clusters that compete for the processors hold elections that no test asked for. By the tag, {@code .ci/run} and
 * {@code .ci/release} run them with nothing beside them.
 */
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@LongTest
@Tag("cluster")
@ExtendWith(ClusterTurn.class)
public @interface StartsCluster {
  /**
   * The shortest election timeout, from 500 to 3,000 ms, of voters that start in this JVM or by {@link HostJvm}; 0 for
   * the usual one. A longer one suits a test that expects the leader to stay.
   */
  int electionTimeoutMs() default 0;
}
