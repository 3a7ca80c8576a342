"""Creates the relocatable archive from a build tree that uses the conda-forge toolchain.

usage: make_bundle.py TOOLCHAIN BUILD_TREE OUTPUT_DIRECTORY"""

import gzip
import json
import os
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
from pathlib import Path

HERE = Path(__file__).parent
MAX_GLIBC = (2, 28)
GLIBC_LIBRARY = re.compile(r"(lib(c|m|dl|rt|pthread|resolv|util|anl)|ld-linux-[\w-]+)\.so")
PLUGINS = """iconengines/libqsvgicon imageformats/libqsvg platforminputcontexts/libcomposeplatforminputcontextplugin
    platforminputcontexts/libibusplatforminputcontextplugin platforms/libqoffscreen platforms/libqwayland
    platforms/libqxcb platformthemes/libqxdgdesktopportal tls/libqopensslbackend
    wayland-decoration-client/libbradient wayland-shell-integration/libxdg-shell""".split()
FONTS = "DejaVuSans DejaVuSans-Bold DejaVuSans-Oblique DejaVuSansMono DejaVuSansMono-Bold NotoSansCJKsc-VF".split()
HEADER_ONLY_PACKAGES = {"asio", "cli11", "nlohmann_json"}
# The package and directory that contain the license texts of a package without its own info/licenses directory.
OTHER_LICENSE_LOCATIONS = {"libfreetype6": ("freetype", "info/licenses"), "libgcc": ("libgcc", "share/licenses"),
                           "libstdcxx": ("libstdcxx", "share/licenses")}
PROGRAM_DIRECTORIES = "bin", "libexec/quorumscope"
QT_CONF = "[Paths]\nPrefix = %s\nPlugins = lib/quorumscope/plugins\nTranslations = share/quorumscope/translations\n"


def run(*command):
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout


class Bundle:
    def __init__(self, toolchain, root):
        self.toolchain = toolchain
        self.libraries = root / "lib/quorumscope"
        self.copied = set()  # paths relative to the toolchain

    def copy(self, source, destination):
        """Copies a file of the toolchain, following symbolic links. Returns the destination."""
        resolved = (self.toolchain / source).resolve(strict=True)
        destination.parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(resolved, destination)
        self.copied.add(str(resolved.relative_to(self.toolchain)))
        return destination

    def add_binary(self, path):
        """Makes a program or library relocatable, and adds the libraries that it needs."""
        run("strip", "--strip-unneeded", path)
        self.replace_prefix(path)
        run("patchelf", "--force-rpath", "--set-rpath", "$ORIGIN/" + os.path.relpath(self.libraries, path.parent), path)
        for version in re.findall(r"Name: GLIBC_([\d.]+)", run("readelf", "--version-info", path)):
            if tuple(map(int, version.split("."))) > MAX_GLIBC:
                sys.exit("%s requires glibc %s" % (path.name, version))
        for name in run("patchelf", "--print-needed", path).split():
            if not GLIBC_LIBRARY.match(name) and not (self.libraries / name).exists():
                self.add_binary(self.copy("lib/" + name, self.libraries / name))

    def replace_prefix(self, path):
        """Some libraries look for data, such as keyboard layouts and cursors, in the toolchain's directory. This makes
        them look in /usr instead. Strings are padded with null bytes, as conda does when it installs a package."""
        prefix = os.fsencode(self.toolchain)
        path.write_bytes(re.sub(re.escape(prefix) + rb"[^\0]*",
                                lambda match: match[0].replace(prefix, b"/usr").ljust(len(match[0]), b"\0"),
                                path.read_bytes()))

    def add_licenses(self, directory, notice=""):
        """Copies the license texts of every package that contributed to the bundle, and lists those packages."""
        packages = [json.loads(path.read_text()) for path in sorted(self.toolchain.glob("conda-meta/*.json"))]
        unpacked = {package["name"]: Path(package["extracted_package_dir"]) for package in packages}
        lines = []
        for package in packages:
            name = package["name"]
            if name not in HEADER_ONLY_PACKAGES and self.copied.isdisjoint(package["files"]):
                continue
            lines.append("{name} {version} {build}: {license}\n".format(**package))
            source, subdirectory = OTHER_LICENSE_LOCATIONS.get(name, (name, "info/licenses"))
            shutil.copytree(unpacked[source] / subdirectory, directory / name)
        shutil.copy(HERE.parent.parent / "LICENSE", directory)
        (directory / "README.txt").write_text(
            "Quorumscope is licensed under Apache-2.0.\n" + notice +
            "This distribution includes files from these conda-forge packages. Their build recipes, which name the\n"
            "source archives, are at https://github.com/conda-forge.\n\n" + "".join(lines))


def assemble(toolchain, tree, root):
    run("cmake", "--install", tree, "--prefix", root)
    bundle = Bundle(toolchain, root)
    shutil.rmtree(bundle.libraries)  # add_binary() copies these libraries again, with their dependencies.
    for directory in PROGRAM_DIRECTORIES:
        for program in sorted((root / directory).iterdir()):
            bundle.add_binary(program)
        (root / directory / "qt.conf").write_text(QT_CONF % os.path.relpath(root, root / directory))
    for plugin in PLUGINS:
        bundle.add_binary(bundle.copy("lib/qt6/plugins/%s.so" % plugin, bundle.libraries / ("plugins/%s.so" % plugin)))
    bundle.add_binary(bundle.copy("lib/sasl2/libdigestmd5.so", bundle.libraries / "sasl2/libdigestmd5.so"))
    data = root / "share/quorumscope"
    for font in FONTS:
        bundle.copy("fonts/%s.ttf" % font, data / ("fonts/%s.ttf" % font))
    bundle.copy("share/qt6/translations/qtbase_zh_CN.qm", data / "translations/qtbase_zh_CN.qm")
    bundle.add_licenses(root / "share/licenses", "quorumscope-gui links Qt Charts, so it is covered by GPL-3.0.\n")
    shutil.copy(HERE.parent.parent / "resources/fonts/OFL.txt", root / "share/licenses")
    shutil.copy(HERE / "fonts.conf", data / "fonts")
    for name in "README.txt", "install-desktop-entry":
        shutil.copy(HERE / name, root)


def normalize(member):
    """Removes the builder's user name, umask and clock from an archive member."""
    member.uid = member.gid = 0
    member.uname = member.gname = ""
    member.mtime = int(os.environ["SOURCE_DATE_EPOCH"])
    member.mode = 0o755 if member.mode & 0o100 else 0o644
    return member


def main(toolchain, tree, output):
    version = run(tree / "bin/quorumscope", "--version").split()[-1]
    name = "quorumscope-%s-linux-%s" % (version, os.uname().machine)
    archive = output / (name + ".tar.gz")
    with tempfile.TemporaryDirectory(dir=output) as temporary:
        assemble(toolchain, tree, Path(temporary, name))
        partial = Path(temporary, archive.name)
        with gzip.GzipFile(partial, "wb", compresslevel=6, mtime=0) as file, tarfile.open(mode="w", fileobj=file) as tar:
            tar.add(Path(temporary, name), name, filter=normalize)
        partial.replace(archive)
    print("created %s (%.0f MB)" % (archive, archive.stat().st_size / 1e6))


if __name__ == "__main__":
    main(*(Path(argument).resolve() for argument in sys.argv[1:4]))
