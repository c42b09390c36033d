/**
 * What the compiler must know about the libraries of earlier releases to open their stored plans
 * and volumes. Nothing here is used for a new program of the latest library.
 */
@NullMarked
package dev.dedalus.stored;

import org.jspecify.annotations.NullMarked;
