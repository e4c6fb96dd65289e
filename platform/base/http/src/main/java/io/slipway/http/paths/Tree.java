package io.slipway.http.paths;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Describes a component of a record whose JSON is written as a tree. */
@Retention(RetentionPolicy.RUNTIME)
public @interface Tree {
    /** Its shape, in the notation of {@link Body}. */
    String value();
}
