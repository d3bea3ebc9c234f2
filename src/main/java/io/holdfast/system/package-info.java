/** The rules for threads, files and stops that all other packages share. This package depends on none of them. */
package io.holdfast.system;
