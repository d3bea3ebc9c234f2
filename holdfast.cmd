@echo off
rem Holdfast's launcher for Windows: runs the jar next to it. In the sources, it first builds the jar if necessary.
rem
rem HOLDFAST_JAVA_OPTS  further options for the JVM, such as -Xmx2g
rem JAVA_HOME           the Java to use; otherwise the one on the PATH
rem
rem The variables have a prefix, because workers inherit them.
setlocal EnableExtensions DisableDelayedExpansion
set "_hf_root=%~dp0"

for %%j in (java.exe) do set "_hf_java=%%~$PATH:j"
set _hf_home=%JAVA_HOME%\bin\java.exe
set "_hf_home=%_hf_home:"=%"
if defined JAVA_HOME if exist "%_hf_home%" set "_hf_java=%_hf_home%"
set "_hf_version=0"
rem This starts no JVM. It prints: openjdk full version "25.0.3+9"
if defined _hf_java for /f "tokens=4" %%v in ('call "%_hf_java%" -fullversion 2^>^&1') do set "_hf_version=%%~v"
for /f "delims=.+-" %%v in ("%_hf_version%") do set "_hf_version=%%v"
if %_hf_version% LSS 25 (
  echo holdfast: Java is missing or too old: install a JDK, 25 or later, and put it on the PATH or into JAVA_HOME>&2
  exit /b 2
)

set "_hf_jar=%_hf_root%holdfast-run.jar"
if exist "%_hf_root%pom.xml" (
  set "_hf_jar=%_hf_root%target\holdfast-run.jar"
  if not exist "%_hf_java%\..\javac.exe" (
    echo holdfast: the Java compiler is missing: install a JDK, 25 or later, and put it into JAVA_HOME>&2
    exit /b 2
  )
  "%_hf_java%" -XX:TieredStopAtLevel=1 "%_hf_root%src\assembly\FreshJar.java" "%_hf_root%."
  if errorlevel 1 exit /b 2
)
if not exist "%_hf_jar%" (
  echo holdfast: "%_hf_jar%" is missing; unpack the release archive again>&2
  exit /b 2
)

set _hf_given=- %JAVA_TOOL_OPTIONS% %JDK_JAVA_OPTIONS% %_JAVA_OPTIONS% %HOLDFAST_JAVA_OPTS%
set "_hf_given=%_hf_given:"=%"
if exist "%_hf_java%\..\client" set "_hf_given=%_hf_given% ClientVM"
set "_hf_options="
set "_hf_group=short"
for %%c in (serve demo journal preflight) do if "%~1"=="%%c" set "_hf_group=%%c"
call :add_group all
call :add_group %_hf_group%
if "%~1"=="serve" if defined HOLDFAST_PRIVATE call :add_group private
if exist "%_hf_root%conf\logback.xml" call :add "-Dlogback.configurationFile=%_hf_root%conf\logback.xml" -Dlogback.conf

"%_hf_java%" %_hf_options% %HOLDFAST_JAVA_OPTS% -jar "%_hf_jar%" %*
exit /b %ERRORLEVEL%

:add_group
for /f "usebackq tokens=1,2,*" %%a in ("%_hf_root%conf\jvm.options") do if "%%a"=="%1" call :add "%%b" %%c
exit /b

rem Adds an option, unless the user's options contain one of the words after it.
:add
set "_hf_option=%~1"
:next_word
shift
if "%~1"=="" goto wanted
call set "_hf_rest=%%_hf_given:%~1=%%"
if "%_hf_rest%"=="%_hf_given%" goto next_word
exit /b
:wanted
set _hf_options=%_hf_options% "%_hf_option%"
exit /b
