package io.slipway.runtime.format;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares the format level that a part of the stored state needs: a type of record, a field, an enum constant,
 * or a whole {@code Core}. While the log has a lower level, {@code Shell} refuses every decision that uses this part.
 * A field is unused while it is null, empty, zero or false; codecs must leave it out then.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.FIELD})
public @interface Since {
    /** The first level with this part. */
    int level();

    /** What users call the feature, as the subject of "needs": {@code "an alert rule"}. */
    String feature();
}
