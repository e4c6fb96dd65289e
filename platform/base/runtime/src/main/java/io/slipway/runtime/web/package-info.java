/** HTTP clients: proxies, redirects, time limits and retries. Needs only the JDK. */
@NullMarked
package io.slipway.runtime.web;

import org.jspecify.annotations.NullMarked;
