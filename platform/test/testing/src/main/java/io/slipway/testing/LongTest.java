package io.slipway.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/** Marks a {@link SystemTest}, or a method of one, that runs only with {@code --long} or when CI has time for it. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag(LongTest.TAG)
public @interface LongTest {
    String TAG = "long";

    /** About how long it takes. CI starts it only if that fits. */
    int seconds();

    /**
     * The modules whose changes it must see first, by the name of a folder at any depth: {@code postgresql} stands for
     * the program and for the package.
     */
    String[] guards();
}
