/** Container images: their names, logins for registries, and downloading one into an archive that engines load. */
@NullMarked
package io.slipway.artifacts.image;

import org.jspecify.annotations.NullMarked;
