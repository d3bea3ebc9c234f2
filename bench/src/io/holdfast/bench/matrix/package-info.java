/** Java's part of bench/matrix: the host with its peers, and the drivers of Java's interfaces and of HTTP. */
package io.holdfast.bench.matrix;
