/** What checks, repairs, exports and builds a journal that no host uses. */
package io.holdfast.journal.tools;
