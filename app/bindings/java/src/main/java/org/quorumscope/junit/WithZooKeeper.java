package org.quorumscope.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Provides a new {@link ZooKeeperCluster} for each test, as a parameter of the test method and of its
 * {@code @BeforeEach} and {@code @AfterEach} methods. An annotation on a method replaces the one on its class.
 * If none of these methods takes the parameter, no cluster is started. See also {@link #shared}.
 *
 * <p>The test fails if no client connects, a fault reaches nobody, or the servers violate an invariant. A failed test
 * keeps a recording in {@code quorumscope-failures}, or in the directory that the configuration parameter
 * {@code quorumscope.recordings} names.
 *
 * <p>The extension runs {@code $QUORUMSCOPE_PROGRAM}, or else {@code quorumscope} from {@code $PATH}.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(ZooKeeperExtension.class)
public @interface WithZooKeeper {
    /** The number of voters. */
    int servers() default 3;

    /** The number of observers, which are numbered after the voters. */
    int observers() default 0;

    /** "zab", "multipaxos" or "raft". */
    String protocol() default "zab";

    /** Additional entries for each server's zoo.cfg, as KEY=VALUE. */
    String[] settings() default {};

    /**
     * Runs Apache ZooKeeper, from {@code $ZOOKEEPER_HOME} or Debian's package. The configuration parameter
     * {@code quorumscope.apache=true} does so for all tests.
     */
    boolean apache() default false;

    /** Uses production timeouts instead of short ones. */
    boolean productionTimes() default false;

    /**
     * The listen address for clients, such as "0.0.0.0" for a container. The default is the configuration parameter
     * {@code quorumscope.listen}, or else 127.0.0.1.
     */
    String listen() default "";

    /**
     * Provides one cluster for the class and its nested classes. Constructors and {@code @BeforeAll} and
     * {@code @AfterAll} methods can then also take the parameter. The tests run one at a time. Each has its own audit
     * and recording, and its faults end with it. Znodes and connected clients remain.
     */
    boolean shared() default false;
}
