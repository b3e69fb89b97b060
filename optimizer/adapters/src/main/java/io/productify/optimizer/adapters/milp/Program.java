package io.productify.optimizer.adapters.milp;

import com.google.ortools.linearsolver.MPConstraintProto;
import com.google.ortools.linearsolver.MPModelProto;
import com.google.ortools.linearsolver.MPSolutionResponse;
import com.google.ortools.linearsolver.MPVariableProto;
import com.google.ortools.linearsolver.PartialVariableAssignment;

/**
 * Builder for a linear program that is to be minimised. The result is one message to the solver, so
 * that building it needs no native code and no native memory.
 */
final class Program {

  private final MPModelProto.Builder model = MPModelProto.newBuilder();
  private final PartialVariableAssignment.Builder start = PartialVariableAssignment.newBuilder();

  /** A variable with its bounds, its price, and its value in the starting plan if there is one. */
  final class Variable {
    private final int index = model.getVariableCount();
    private final MPVariableProto.Builder message = model.addVariableBuilder();

    /** Adds to the price of one unit. */
    Variable price(double perUnit) {
      message.setObjectiveCoefficient(message.getObjectiveCoefficient() + perUnit);
      return this;
    }

    /** Sets the value in the starting plan. */
    void start(double value) {
      start.setVarValue(index, value);
    }

    double lowest() {
      return message.getLowerBound();
    }

    double highest() {
      return message.getUpperBound();
    }

    /** Returns the value in a solution. */
    double in(MPSolutionResponse solution) {
      return solution.getVariableValue(index);
    }
  }

  /** A constraint: a weighted sum of variables between two bounds. */
  record Row(MPConstraintProto.Builder message) {

    /** Adds a variable. */
    Row plus(double coefficient, Variable variable) {
      message.addVarIndex(variable.index).addCoefficient(coefficient);
      return this;
    }
  }

  /** Adds a variable for whole numbers. */
  Variable whole(double lowest, double highest) {
    Variable variable = real(lowest, highest);
    variable.message.setIsInteger(true);
    return variable;
  }

  /** Adds a variable for any numbers. */
  Variable real(double lowest, double highest) {
    Variable variable = new Variable();
    variable.message.setLowerBound(lowest).setUpperBound(highest);
    start.addVarIndex(variable.index).addVarValue(0);
    return variable;
  }

  /** Adds a constant to the objective. */
  void fixedPrice(double price) {
    model.setObjectiveOffset(model.getObjectiveOffset() + price);
  }

  /** Adds a row that must equal a number. */
  Row equal(double value) {
    return row(value, value);
  }

  /** Adds a row that must not fall below a number. */
  Row atLeast(double value) {
    return row(value, Double.POSITIVE_INFINITY);
  }

  /** Adds a row that must not exceed a number. */
  Row atMost(double value) {
    return row(Double.NEGATIVE_INFINITY, value);
  }

  private Row row(double lowest, double highest) {
    return new Row(model.addConstraintBuilder().setLowerBound(lowest).setUpperBound(highest));
  }

  /**
   * Returns the message.
   *
   * @param withStart whether to send the starting values; a solver needs all of them or none
   */
  MPModelProto message(boolean withStart) {
    return (withStart ? model.setSolutionHint(start) : model).build();
  }
}
