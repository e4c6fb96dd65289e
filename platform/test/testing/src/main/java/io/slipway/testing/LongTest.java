package io.slipway.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/** Marks a {@link SystemTest}, or a method of one, that CI leaves to the nightly run with {@code --long}. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag(LongTest.TAG)
public @interface LongTest {
    String TAG = "long";

    /**
     * The modules for whose changes {@code --guards} runs it, by the name of a folder at any depth:
     * {@code postgresql} stands for the program and for the package.
     */
    String[] guards();
}
