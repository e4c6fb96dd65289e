/** What users and tasks see of other teams. */
@NullMarked
package io.slipway.access.visibility;

import org.jspecify.annotations.NullMarked;
