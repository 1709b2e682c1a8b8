/** Reads the text files in which administrators write settings, and writes the files of CoreLink's data folder. */
@NullMarked
package org.corelink.shared.files;

import org.jspecify.annotations.NullMarked;
