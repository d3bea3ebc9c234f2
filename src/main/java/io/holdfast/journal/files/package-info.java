/** The files of a journal, in the layout of Ratis, and how they are read. */
package io.holdfast.journal.files;
