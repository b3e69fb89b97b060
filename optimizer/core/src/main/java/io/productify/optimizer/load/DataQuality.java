package io.productify.optimizer.load;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * The defects of a plan's data, which limit its use. Any data may raise a count.
 *
 * <pre>
 *   defect          lowers a count   is forecast   judges forecasts   teaches the headroom
 *   none            yes              yes           yes                yes
 *   SATURATED       yes              yes           no                 no
 *   INCIDENT        yes              yes           no                 no, nor later
 *   MISSING_INPUT   no               yes           yes                no
 *   ESTIMATED       no               yes           no                 no
 *   PARTIAL         no               no            no                 no
 *   UNCONFIRMED     no               no            no                 no
 * </pre>
 *
 * @param defects all that is wrong with it
 * @param doubt why no count may fall, for an operator; empty if one may
 */
public record DataQuality(Set<Defect> defects, Optional<String> doubt) {

  /** Nothing is wrong. */
  public static final DataQuality COMPLETE = new DataQuality(Set.of(), Optional.empty());

  /** The replicas seem to be overloaded. The overload's own rule keeps their count. */
  public static final DataQuality SATURATED =
      new DataQuality(Set.of(Defect.SATURATED), Optional.empty());

  /** An incident shapes the load, so it says nothing about the next days. */
  public static final DataQuality INCIDENT =
      new DataQuality(Set.of(Defect.INCIDENT), Optional.empty());

  /** A way in which data falls short. */
  public enum Defect {
    /** More requests may be waiting than are answered. */
    SATURATED,
    /** Retries or requests without work inflate the rate, or it has vanished. */
    INCIDENT,
    /** The request rate is whole, and another input of the plan is not. */
    MISSING_INPUT,
    /** Some reporters are not measured, and their load is estimated from the others. */
    ESTIMATED,
    /** An unknown part of the load is missing. */
    PARTIAL,
    /** The newest rate may be a false measurement. It spends no error budget until it lasts. */
    UNCONFIRMED
  }

  public DataQuality {
    defects = Set.copyOf(defects);
  }

  /** Returns the quality of data that lowers no count. */
  public static DataQuality of(Defect defect, String doubt) {
    return new DataQuality(Set.of(defect), Optional.of(doubt));
  }

  /** Returns the quality of an input beside the request rate; complete if there is no doubt. */
  public static DataQuality ofInput(Optional<String> doubt) {
    return doubt.map(why -> of(Defect.MISSING_INPUT, why)).orElse(COMPLETE);
  }

  /** Returns the defects of both, with the first doubt. */
  public DataQuality and(DataQuality other) {
    if (other.isComplete()) {
      return this;
    }
    Set<Defect> all = EnumSet.copyOf(other.defects);
    all.addAll(defects);
    return new DataQuality(all, doubt.or(other::doubt));
  }

  public boolean has(Defect defect) {
    return defects.contains(defect);
  }

  public boolean isComplete() {
    return defects.isEmpty();
  }

  /** Tells whether the request rate is the true one, so that forecasts can be compared with it. */
  public boolean measuresLoad() {
    return defects.size() == (has(Defect.MISSING_INPUT) ? 1 : 0);
  }

  /** Tells whether models may be fitted to the request rate. */
  public boolean allowsFit() {
    return !has(Defect.PARTIAL) && !has(Defect.UNCONFIRMED);
  }
}
