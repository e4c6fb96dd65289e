package io.slipway.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a test class that runs whole programs. {@code ./slipway test} gives it a process of its own, beside other such
 * classes; Maven alone leaves it out.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("system")
public @interface SystemTest {
    Part part() default Part.SYSTEM;

    /** Whether a plain {@code ./slipway test} runs the class. It must then need only a JDK, and no root. */
    boolean journey() default false;

    /** Classes of a module with the same name here run in one process, so that they can share their servers. */
    String shares() default "";

    /** Whether its agents offer their default ports instead of {@link Ports}. Such classes run one at a time. */
    boolean defaultPorts() default false;

    /**
     * Whether it takes away masters of a cluster that has several. Such classes run one at a time: the masters of two
     * of them leave too little processor time for agents to meet their limits.
     */
    boolean failover() default false;

    /** Whether it counts every request that times out. On a small machine, nothing runs beside such a long test. */
    boolean alone() default false;
}
