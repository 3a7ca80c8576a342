# Installation rules and the Debian package. `installer/bootstrap package` builds the package. `cmake --install`
# installs the same files under a prefix.
include(GNUInstallDirs)

# Text for the menu entry, the software center page and the package description.
set(summary "Visualize and test consensus protocols")
set(summary_zh_CN "共识协议可视化与测试工具")
set(description "Quorumscope runs an ensemble of replicas using ZAB, Raft or Paxos, and
shows every vote, proposal and acknowledgment they exchange.
You can crash replicas, cut links and fill disks while standard ZooKeeper
clients are connected, and run automatic fault tests of your own program.")
set(description_zh_CN "Quorumscope 运行基于 ZAB、Raft 或 Paxos 的集群，并展示副本之间的每一次投票、提案和确认。可以在标准 ZooKeeper 客户端保持连接的同时，注入副本崩溃、链路中断、磁盘写满等故障，也可以对程序进行自动故障测试。")
set(maintainer "Quorumscope maintainers <maintainers@quorumscope.invalid>")
# string(TIMESTAMP) uses SOURCE_DATE_EPOCH, which bootstrap sets, and falls back to the current time.
string(TIMESTAMP today "%Y-%m-%d" UTC)
string(TIMESTAMP now "%a, %d %b %Y %H:%M:%S +0000" UTC)

# The sonames of fmt and mimalloc change with every Debian release, so the programs come with private copies.
set(private_libraries ${CMAKE_INSTALL_LIBDIR}/quorumscope)
foreach(library fmt::fmt mimalloc)
  if(TARGET ${library})
    get_target_property(type ${library} TYPE)
    if(type STREQUAL SHARED_LIBRARY)
      install(IMPORTED_RUNTIME_ARTIFACTS ${library} LIBRARY DESTINATION ${private_libraries})
    endif()
  endif()
endforeach()
# engine/base/platform/installation.h describes this layout, in which the programs find each other.
set(public_programs quorumscope quorumscope-replica)
set(internal_programs quorumscope-gui quorumscope-proxy)
set_target_properties(${public_programs} PROPERTIES INSTALL_RPATH $ORIGIN/../${private_libraries})
set_target_properties(${internal_programs} PROPERTIES INSTALL_RPATH $ORIGIN/../../${private_libraries})
install(TARGETS ${public_programs} RUNTIME DESTINATION bin)
install(TARGETS ${internal_programs} RUNTIME DESTINATION libexec/quorumscope)
install(TARGETS quorumscope-guard LIBRARY DESTINATION libexec/quorumscope)

configure_file(quorumscope.desktop.in quorumscope.desktop @ONLY)
configure_file(quorumscope.metainfo.xml.in org.quorumscope.quorumscope.metainfo.xml @ONLY)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/quorumscope.desktop DESTINATION ${CMAKE_INSTALL_DATADIR}/applications)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/org.quorumscope.quorumscope.metainfo.xml
        DESTINATION ${CMAKE_INSTALL_DATADIR}/metainfo)
install(FILES quorumscope.bash DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions RENAME quorumscope)
install(FILES quorumscope.zsh DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/vendor-completions RENAME _quorumscope)
install(FILES quorumscope.mime.xml DESTINATION ${CMAKE_INSTALL_DATADIR}/mime/packages RENAME quorumscope.xml)
install(FILES ${CMAKE_SOURCE_DIR}/resources/quorumscope.svg
        DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps)

# `quorumscope list scenarios` reads this directory. The GUI has its own embedded copy.
install(DIRECTORY ${CMAKE_SOURCE_DIR}/resources/scenarios DESTINATION ${CMAKE_INSTALL_DATADIR}/quorumscope
        FILES_MATCHING PATTERN "*.scenario")
install(DIRECTORY ${CMAKE_SOURCE_DIR}/resources/comparisons ${CMAKE_SOURCE_DIR}/resources/model_check
                  ${CMAKE_SOURCE_DIR}/resources/examples
        DESTINATION ${CMAKE_INSTALL_DATADIR}/quorumscope)
set(references GRAMMAR.md fault-test-rules.md json-output.md server-limits.md subtree_file.md)
list(TRANSFORM references PREPEND ${CMAKE_SOURCE_DIR}/resources/docs/reference/)
install(FILES ${references} copyright DESTINATION ${CMAKE_INSTALL_DOCDIR})

configure_file(changelog.in changelog @ONLY)
execute_process(COMMAND gzip -9nf ${CMAKE_CURRENT_BINARY_DIR}/changelog COMMAND_ERROR_IS_FATAL ANY)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/changelog.gz DESTINATION ${CMAKE_INSTALL_DOCDIR})

# Man pages require help2man, so only the `manual` target builds them. `cmake --install` skips pages that were not
# built.
add_custom_target(manual)
foreach(page quorumscope.1 quorumscope-replica.8)
  get_filename_component(program ${page} NAME_WE)
  string(REGEX MATCH "[0-9]$" section ${page})
  set(packed ${CMAKE_CURRENT_BINARY_DIR}/${page}.gz)
  add_custom_command(OUTPUT ${packed} VERBATIM DEPENDS ${program} manual-page
                     COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/manual-page $<TARGET_FILE:${program}> ${packed})
  add_custom_target(${program}-manual DEPENDS ${packed})
  add_dependencies(manual ${program}-manual)
  install(FILES ${packed} DESTINATION ${CMAKE_INSTALL_MANDIR}/man${section} OPTIONAL)
endforeach()

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_CONTACT ${maintainer})
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY ${summary})
set(CPACK_DEBIAN_PACKAGE_DESCRIPTION ${description})
set(CPACK_DEBIAN_PACKAGE_SECTION devel)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_COMPRESSION_TYPE xz)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
set(CPACK_STRIP_FILES ON)
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE
    WORLD_READ WORLD_EXECUTE)
# dpkg-shlibdeps finds the linked libraries. CPACK_DEBIAN_PACKAGE_DEPENDS lists what the GUI loads at run time: the SVG
# icon plugin, the DIGEST-MD5 plugin, Qt's translations, and fonts. Without a Chinese font, rare characters in data are
# boxes. WenQuanYi Micro Hei is listed first because it is small (1.6 MB, compared with 56 MB for Noto). apt installs it
# only if none of the other fonts is installed.
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_DEPENDS "qt6-svg-plugins | libqt6svg6 (<< 6.5), qt6-translations-l10n, fonts-dejavu-core, \
fonts-wqy-microhei | fonts-noto-cjk | fonts-wqy-zenhei | fonts-droid-fallback, libsasl2-modules")
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "qt6-wayland")
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "zookeeper")
include(CPack)
