/** Replaces a class of Ratis that cannot be configured. Add nothing else here. */
@NullMarked
package org.apache.ratis.util;

import org.jspecify.annotations.NullMarked;
