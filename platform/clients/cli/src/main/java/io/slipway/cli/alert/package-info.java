/** {@code slipway alert}: receivers of alerts, and silences. */
@NullMarked
package io.slipway.cli.alert;

import org.jspecify.annotations.NullMarked;
