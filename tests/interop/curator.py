"""Builds and runs Java programs that use the distribution's Curator and JUnit packages."""

import os
import shutil
import subprocess
import sys


JARS = ":".join("/usr/share/java/%s.jar" % name for name in (
    "curator-client", "curator-framework", "curator-recipes", "guava", "slf4j-simple", "zookeeper", "zookeeper-jute",
    "junit-jupiter-api", "junit-jupiter-engine", "junit-jupiter-params", "junit-platform-commons", "junit-platform-console",
    "junit-platform-engine", "junit-platform-launcher", "junit-platform-reporting", "opentest4j", "opentest4j-reporting-events",
    "opentest4j-reporting-schema", "apiguardian-api", "picocli"))
MAKE_JAR = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../app/bindings/java/make-jar")

if shutil.which("javac") is None or not all(os.path.exists(jar) for jar in JARS.split(":")):
    sys.exit("javac, Curator or JUnit is missing: apt-get install default-jdk-headless libcurator-recipes-java junit5")


def class_path(folder):
    return "%s:%s:%s/*" % (JARS, folder, folder)


def javac(folder, *sources):
    """Returns the command that compiles the sources into `folder`."""
    return ["javac", "-cp", class_path(folder), "-d", folder, *sources]


def java(folder, *arguments):
    """Returns the command that runs a class, with `folder` and its JAR files on the class path."""
    return ["java", "-XX:TieredStopAtLevel=1", "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
            "-cp", class_path(folder), *arguments]


def junit(folder, *arguments):
    """Returns the command that runs JUnit's console launcher."""
    return java(folder, "org.junit.platform.console.ConsoleLauncher", "--disable-ansi-colors", "--fail-if-no-tests", *arguments)
