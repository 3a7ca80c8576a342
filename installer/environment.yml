# The conda-forge toolchain. `installer/bootstrap` uses it for the bundle and the wheel, and wherever Debian's packages
# are not available. sysroot_linux-64 sets the oldest glibc on which the programs run.
name: quorumscope
channels:
  - conda-forge
dependencies:
  - asio=1.36.0
  - binutils=2.46.1
  - cli11=2.7.2
  - cmake=4.4.4
  - cyrus-sasl=2.1.28
  - fmt=12.2.0
  - font-ttf-dejavu=2.37
  - font-ttf-noto-cjk=2.004
  - freetype=2.14.3
  - gxx=16.2.0
  - hatchling=1.32.4
  - kazoo=2.10.0
  - libdeflate=1.25  # The libtiff that Qt needs accepts no later version.
  - libgl-devel=1.7.0
  - mimalloc=3.4.1
  - nettle=3.10.1
  - ninja=1.13.2
  - nlohmann_json=3.12.0
  - patchelf=0.19.2
  - pip=26.2.1
  - pkg-config=0.29.2
  - pytest=9.1.1
  - pytest-asyncio=1.4.0
  - pytest-cov=7.1.0
  - pytest-forked=1.6.0
  - pytest-repeat=0.9.4
  - pytest-rerunfailures=16.6.1
  - pytest-timeout=2.4.0
  - pytest-xdist=3.8.0
  - python=3.13
  - qt6-charts=6.11.1
  - qt6-main=6.11.1
  - sysroot_linux-64=2.28
  - wheel=0.48.0
