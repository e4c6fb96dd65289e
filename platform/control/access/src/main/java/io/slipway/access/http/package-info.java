/** Authentication and authorization at the front door, the login page, and the API for users and tokens. */
@NullMarked
package io.slipway.access.http;

import org.jspecify.annotations.NullMarked;
