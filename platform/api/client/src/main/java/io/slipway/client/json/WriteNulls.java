package io.slipway.client.json;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * {@link JsonRecord#json} writes the empty optional fields of such a record as null, unless they are {@link
 * OmitEmpty}. Only the programs of packages do that.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface WriteNulls {}
