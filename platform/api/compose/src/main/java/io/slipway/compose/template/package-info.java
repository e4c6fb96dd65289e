/** Compose files as templates for packages, with Coolify's variables for secrets and hosts. */
@NullMarked
package io.slipway.compose.template;

import org.jspecify.annotations.NullMarked;
