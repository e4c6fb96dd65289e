/** The HTTP API of plans, compatible with that of the DC/OS service SDK. */
@NullMarked
package io.slipway.services.http;

import org.jspecify.annotations.NullMarked;
