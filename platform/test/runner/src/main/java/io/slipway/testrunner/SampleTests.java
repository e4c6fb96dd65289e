package io.slipway.testrunner;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks an inner class whose tests are only input for the runner's own tests, and so need no tier. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@interface SampleTests {}
